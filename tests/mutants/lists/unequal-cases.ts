/** Bugs that show only among several attempts, workers, appends, tenants or jobs that differ. */
import type { Mutant } from '../mutant.js'

export const mutants: Mutant[] = [
  {
    name: 'the delays of a step grow linearly',
    promise: 'Retries back off',
    file: 'packages/workflows/src/execution/step.ts',
    before: 'doubledMs(attempt - 1, firstMs, longestMs)',
    after: 'doubledMs(0, firstMs * attempt, longestMs)',
    tests: ['packages/workflows/src/execution/step.slow.test.ts'],
    title: 'twice the one before',
  },
  {
    name: 'one worker without a rate turns off the rate of all',
    promise: 'Limits apply',
    file: 'packages/core/src/level/plugins/consumer/limits/value-limits.ts',
    before: 'definitions.some(({ count }) => count !== undefined)',
    after: 'definitions.every(({ count }) => count !== undefined)',
    tests: ['packages/core/src/level/plugins/consumer/limits/value-limits.slow.test.ts'],
    title: 'keep the strictest limit',
  },
  {
    name: 'a transaction locks only the conditions of its last append',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/transaction/side-by-side.sql',
    before: "own := own || (locks->>'own')::int[];",
    after: "own := (locks->>'own')::int[];",
    tests: ['packages/postgres/src/transaction/side-by-side.int.test.ts'],
    title: 'keep a name unique',
  },
  {
    name: 'the floor of delayed tenants falls only to the latest of them',
    promise: 'No job starves',
    file: 'packages/postgres/sql/consumer/key-round.sql',
    before: 'delayed_key_from => (select min(due_at) from unnest(visited))',
    after: 'delayed_key_from => (select max(due_at) from unnest(visited))',
    tests: ['packages/postgres/src/consumer/limit-each.int.test.ts'],
    title: 'when its own rate allows',
  },
  {
    name: 'an export from PostgreSQL gives an attempt to events that have had none',
    promise: 'A postponed event waits, and keeps its attempt',
    file: 'packages/postgres/src/backup/export-cursors.ts',
    before: 'if (sequence <= deliveredTo && count !== 1) attempts.set(sequence, count)',
    after: 'if (sequence <= deliveredTo && count > 1) attempts.set(sequence, count)',
    tests: ['packages/postgres/src/backup/move.int.test.ts'],
    title: 'gives no attempt',
  },
]
