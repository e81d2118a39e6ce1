/** Bugs in the SQL that appends in the application's transaction. */
import type { Mutant } from '../mutant.js'

const file = 'packages/postgres/sql/transaction/transactions.sql'
const tests = ['packages/postgres/src/transaction/transaction-log.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a transaction commits although its idempotency key was used',
    promise: 'All or nothing',
    file,
    before: "if not jsonb_exists(outcome, 'stored') then",
    after: "if jsonb_exists(outcome, 'part') then",
    tests,
    title: 'follows a repetition',
  },
  {
    name: 'a later call of a transaction gets the payloads of the first',
    promise: 'Acknowledged events are stored',
    file,
    before: "shift + (part->'shift')::int",
    after: "(part->'shift')::int",
    tests,
    title: 'in their order',
  },
  {
    name: 'a transaction with events commits without waiting for the disk',
    promise: 'Acknowledged events are stored',
    file,
    before: 'ignored := goethe.commit_durably();',
    after: '',
    tests,
    title: 'commit durably',
  },
  {
    name: 'a receipt takes an open transaction for one that has ended',
    promise: 'Acknowledged events are stored',
    file,
    before: "when not pg_visible_in_snapshot(xid, pg_current_snapshot()) then 'open'",
    after: '',
    tests,
    title: 'gives up before COMMIT with a pool of 2',
  },
]
