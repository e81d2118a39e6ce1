/** Bugs in recurring events, and in running a waiting event now. */
import type { Mutant } from '../mutant.js'

export const mutants: Mutant[] = [
  {
    name: 'each start of a program moves the next occurrence',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/schedule/schedule-writer.ts',
    before: 'former?.rule === rule',
    after: "former?.rule === ''",
    tests: ['packages/core/src/schedule/occurrence.test.ts'],
  },
  {
    name: 'missed occurrences come again after the event that stands for them',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/schedule/occurrence.ts',
    before: 'calendar.next(recurrence!, lastMs)',
    after: 'calendar.next(recurrence!, atMs)',
    tests: ['packages/core/src/schedule/occurrence.test.ts'],
  },
  {
    name: 'the timer forgets the next occurrence',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/schedule/due-timer.ts',
    before: 'of step.added)',
    after: 'of step.added.slice(1))',
    tests: ['packages/core/src/schedule/occurrence.test.ts'],
  },
  {
    name: 'a list of hours comes twice in the repeated hour',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/schedule/zoned-cron.ts',
    before: '/[*/?]/',
    after: '/[*/?]|(,.*){2}/',
    tests: ['packages/core/src/schedule/calendar.test.ts'],
  },
  {
    name: 'a recurring event leaves the format open to releases that end it',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/format/waiting-record.ts',
    before: ", 'recurrences']",
    after: ']',
    tests: ['packages/core/src/schedule/occurrence.test.ts'],
  },
  {
    name: 'a repeated run takes the next occurrence too',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/schedule/due-step.ts',
    before: 'positionOf(name, record) === position',
    after: 'positionOf(name, record) >= position',
    tests: ['packages/core/conformance/memory-level.int.test.ts'],
    title: 'runs a waiting event now',
  },
  {
    name: 'the right to one topic runs the waiting event of another',
    promise: 'Rights are checked',
    file: 'packages/core/src/schedule/waiting-list.ts',
    before: 'name.startsWith(`${topic}:`)',
    after: "name.includes(':')",
    tests: ['packages/core/conformance/memory-level.int.test.ts'],
    title: 'runs a waiting event now',
  },
]
