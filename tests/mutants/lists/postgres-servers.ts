import type { Mutant } from '../mutant.js'

const tests = ['packages/client/src/postgres-servers.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a server on PostgreSQL takes the token of another caller',
    promise: 'Rights are checked',
    file: 'packages/server/src/postgres/stored-workers.ts',
    before: 'definition.owner === caller.name && ',
    after: '',
    tests,
    title: 'a token works only for its own caller',
  },
  {
    name: 'a server on PostgreSQL replays for the consumers of others',
    promise: 'Rights are checked',
    file: 'packages/postgres/src/consumer/dead-letters.ts',
    before: "'retry', within)",
    after: "'retry', within && ['*'])",
    tests,
    title: 'replays only for its own consumers',
  },
  {
    name: 'a gRPC worker begins anew at another server',
    promise: 'Streams continue',
    file: 'packages/server/src/postgres/stored-stream.ts',
    before: 'open.received <= lastNumber',
    after: 'open.received < lastNumber',
    tests,
    title: 'a gRPC worker keeps its last attempt',
  },
  {
    name: "a producer's append overtakes a failed one in PostgreSQL",
    promise: 'Retries are safe',
    file: 'packages/postgres/src/append/append-queue.ts',
    before: ' && queued.parts[0]?.producer === undefined',
    after: '',
    tests: ['packages/postgres/src/append/failures.int.test.ts'],
    title: 'does not overtake',
  },
]
