/** Bugs that show only if two features meet. */
import type { Mutant } from '../mutant.js'

export const mutants: Mutant[] = [
  {
    name: 'an appendAll with a key stores what its schema strips',
    promise: 'Events do not change',
    file: 'packages/extensions/src/schemas/with-schemas.ts',
    before: 'log.appendAll(checkedEntries, withGivenContent',
    after: 'log.appendAll(entries, withGivenContent',
    tests: ['packages/extensions/src/schemas/stored-output.test.ts'],
  },
  {
    name: 'a decision counts a dead letter that has come back',
    promise: 'Decisions miss no event',
    file: 'packages/core/src/contract/decide/tally.ts',
    before: 'originsOf(event).some',
    after: 'originsOf(event).slice(0, 1).some',
    tests: ['packages/core/src/contract/decide/decide.test.ts'],
    title: 'a fact counts once',
  },
  {
    name: 'each due condition has the whole limit of its commit',
    promise: 'Memory is bounded',
    file: 'packages/core/src/level/plugins/schedule/due-step.ts',
    before: 'this.#spent.terms +=',
    after: 'this.#spent.terms =',
    tests: ['packages/core/src/level/plugins/schedule/due-timer.test.ts'],
    title: 'share their limit',
  },
]
