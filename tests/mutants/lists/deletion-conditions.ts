/** Bugs in deletions with conditions, on the wire and in PostgreSQL, and in the trims that share a commit there. */
import type { Mutant } from '../mutant.js'

const promise = 'Acknowledged events are stored'
const deletion = 'packages/postgres/sql/removal/deletion.sql'
const tests = ['packages/postgres/src/removal/conditional-deletion.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a deletion in PostgreSQL compares its lastId only before it has the lock',
    promise,
    file: deletion,
    before: '  conflict := goethe.conflict_of_events(request);\n  -- No cursor',
    after: '  -- No cursor',
    tests,
    title: 'during its last step',
  },
  {
    name: 'a deletion in PostgreSQL overlooks the hold on an event that has just arrived',
    promise: 'A hold keeps unfinished events',
    file: deletion,
    before: 'if conflict is null and is_last and',
    after: 'if conflict is null and not is_last and',
    tests,
    title: 'during its last step',
  },
  {
    name: 'an interrupted deletion with conditions leaves an empty topic in PostgreSQL',
    promise: 'Erasure is finished',
    file: deletion,
    before: 'goethe.last_id())).id - 1), now);',
    after: 'goethe.last_id())).id), now);',
    tests,
    title: 'the last event last',
  },
  {
    name: 'a client sends ifUnused to a server that skips it',
    promise,
    file: 'packages/core/src/contract/removal/delete-conditions.ts',
    before: 'return lastId !== undefined || ifUnused',
    after: 'return lastId !== undefined',
    tests: ['packages/client/src/earlier-server.int.test.ts'],
    title: 'a deletion with conditions',
  },
  {
    name: 'trims that share a commit in PostgreSQL keep appends waiting for all their events',
    promise: 'Costs follow the work',
    file: 'packages/postgres/sql/removal/trim.sql',
    before: 'exit when weight > 1 and n > 1;',
    after: '',
    tests: ['packages/postgres/src/removal/shared-trims.int.test.ts'],
    title: 'no more events',
  },
]
