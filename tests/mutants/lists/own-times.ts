/** Bugs in the times of events, and in what a wrong clock or a restore does to the log. */
import type { Mutant } from '../mutant.js'

const tests = ['packages/core/conformance/memory-level.int.test.ts']
const contract = 'packages/core/src/contract'

export const mutants: Mutant[] = [
  {
    name: 'a late event shows the time of its id',
    promise: 'Events keep their time',
    file: `${contract}/api/log-event.ts`,
    before: 'ms === undefined ? dateOf(this.id) : new Date(ms)',
    after: 'dateOf(this.id)',
    tests,
    title: 'a late event keeps its time',
  },
  {
    name: 'a recurrence starts anew although the wrong clock has not reached it',
    promise: 'Scheduled events come once',
    file: `${contract}/schedule/wrong-clock.ts`,
    before: 'passedMs < atMs && passedMs <= traceMs + clockStepMsMax',
    after: 'passedMs < atMs',
    tests,
    title: 'after a wrong clock',
  },
  {
    name: 'a new process does not notice that the clock was ahead',
    promise: 'Scheduled events come once',
    file: `${contract}/schedule/wrong-clock.ts`,
    before: 'lastIdMs > this.#handledIdMs ? lastIdMs : 0',
    after: '0',
    tests,
    title: 'after a wrong clock',
  },
  {
    name: 'retention empties a restored backup at once',
    promise: 'Acknowledged events are stored',
    file: `${contract}/removal/retention-time.ts`,
    before: 'return id - (restore.at - restore.lastId)',
    after: 'return id',
    tests,
    title: 'keeps for a day what had not expired',
  },
]
