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
    name: 'a seek backwards misses the events of its own millisecond',
    promise: 'Events keep their time',
    file: `${contract}/time/time-seek.ts`,
    before: 'placeOfTime(time + 1n), true)',
    after: 'placeOfTime(time - 999_999n), true)',
    tests,
    title: 'a later correction',
  },
  {
    name: 'a histogram counts a late event at its arrival',
    promise: 'Events keep their time',
    file: `${contract}/time/time-counts.ts`,
    before: 'joinParts(parts.flat(),',
    after: 'joinParts(parts[0],',
    tests,
    title: 'a histogram counts each event at its time',
  },
  {
    name: 'a trim by time takes a younger event that has arrived late',
    promise: 'Events do not change',
    file: `${contract}/time/time-trims.ts`,
    before: 'if (kept !== undefined) return kept.id',
    after: 'if (kept !== undefined) return kept.id + 1n',
    tests,
    title: 'a trim by time',
  },
  {
    name: 'retention takes an event whose time is still young',
    promise: 'Acknowledged events are stored',
    file: `${contract}/time/time-trims.ts`,
    before: 'keptId = lower(keptId, idOfPlace(entry.place))',
    after: 'keptId = lower(keptId, id)',
    tests,
    title: 'until its time is old too',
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
