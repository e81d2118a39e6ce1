/** Bugs in the transactions that commit side by side, and in the placing of their events. */
import type { Mutant } from '../mutant.js'

const sideBySide = {
  file: 'packages/postgres/sql/transaction/side-by-side.sql',
  tests: ['packages/postgres/src/transaction/side-by-side.int.test.ts'],
}
const tests = ['packages/postgres/src/transaction/pending.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'two transactions share a lock on which their conditions depend',
    promise: 'One order',
    ...sideBySide,
    before: 'when lock_id = any (own_keys)\n        then',
    after: 'when false\n        then',
    title: 'break expect of a COMMIT that runs at the same time',
  },
  {
    name: 'the condition of a transaction misses a pending event',
    promise: 'One order',
    ...sideBySide,
    before: ' or bool_or(keys && own_keys)',
    after: '',
    title: 'break unless by tag of every other append',
  },
  {
    name: 'a transaction takes its locks in the order of its tags',
    promise: 'One order',
    ...sideBySide,
    file: 'packages/postgres/src/database/lock-ids.ts',
    before: '.sort((a, b) => a - b)',
    after: '',
    title: 'do not deadlock if they name their keys in opposite orders',
  },
  {
    name: 'a plain append overtakes the pending events',
    promise: 'One order',
    ...sideBySide,
    file: 'packages/postgres/sql/database/log.sql',
    before: 'if goethe.has_pending() then',
    after: 'if false then',
    title: 'in the order of their COMMITs',
  },
  {
    name: 'a read misses an event that has its place and no mark',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/transaction/pending.sql',
    before: 'if latest.round is null or latest.after_id <= goethe.last_mark() then',
    after: 'if true then',
    tests,
    title: 'died before its mark',
  },
  {
    name: 'a deletion takes a topic with only pending events for a missing one',
    promise: 'Erasure is finished',
    file: 'packages/postgres/sql/removal/deletion.sql',
    before: 'topic = of_topic)\n    or goethe.is_topic_pending(of_topic)',
    after: 'topic = of_topic)',
    tests,
    title: 'is erased by a deletion',
  },
  {
    name: 'a pending event in an emptied topic forgets the trimmed bytes',
    promise: 'No gap, no duplicate',
    file: 'packages/postgres/sql/append/events.sql',
    before: 'coalesce(head.topic_bytes, trimmed_bytes, 0)',
    after: 'coalesce(head.topic_bytes, 0)',
    tests,
    title: 'a trim has emptied',
  },
]
