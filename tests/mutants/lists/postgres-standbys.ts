/** Bugs in the SQL that only a standby shows. */
import type { Mutant } from '../mutant.js'

const tests = ['packages/postgres/src/standbys.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a connection that hides warnings misses a cancelled wait for the standby',
    promise: 'Acknowledged events are stored',
    file: 'packages/postgres/sql/database/log.sql',
    before: "set_config('client_min_messages', 'warning', true)",
    after: "set_config('client_min_messages', 'error', true)",
    tests,
    title: 'a cancelled wait',
  },
  {
    name: 'the receipt of a transaction does not wait for the standby',
    promise: 'Acknowledged events are stored',
    file: 'packages/postgres/sql/transaction/transactions.sql',
    before: "if answer->>'state' = 'committed' then",
    after: "if answer->>'state' = 'open' then",
    tests,
    title: 'a cancelled wait',
  },
]
