/** Bugs in the length of a consumer's queue, and in the options that workers send to a server. */
import type { Mutant } from '../mutant.js'

const counts = { promise: 'The length of a queue is right', title: 'waiting events' }
const inDirectory = {
  ...counts,
  file: 'packages/core/src/level/plugins/consumer/backlog/waiting-count.ts',
  tests: ['packages/core/conformance/memory-level.int.test.ts'],
}
const inPostgres = {
  ...counts,
  file: 'packages/postgres/sql/cursor/cursor-counts.sql',
  tests: ['packages/postgres/src/conformance.int.test.ts'],
}

export const mutants: Mutant[] = [
  {
    name: 'a directory counts running events as waiting',
    ...inDirectory,
    before: '!running.has(event.id) &&',
    after: '',
  },
  {
    name: 'a directory counts delayed retries as waiting',
    ...inDirectory,
    before: ' || isDelayed(span)) return []',
    after: ') return []',
  },
  {
    name: 'a directory counts the events of a retired query as waiting',
    ...inDirectory,
    file: 'packages/core/src/level/plugins/consumer/backlog/cursor-filter.ts',
    before: 'waitMs > 0)',
    after: 'waitMs >= 0)',
  },
  {
    name: 'PostgreSQL counts events that do not match as waiting',
    ...inPostgres,
    before: 'c.team is not null or c.hold',
    after: 'c.hold',
  },
  {
    name: 'PostgreSQL counts trimmed events as waiting',
    ...inPostgres,
    before: 'greatest(t.trimmed_id, t.first_id - 1)',
    after: 't.first_id - 1',
  },
  {
    name: 'PostgreSQL does not say that its count of waiting events has stopped',
    ...inPostgres,
    before: 'count(*) > 1000 or through < mark',
    after: 'through < mark',
  },
  {
    name: 'a client lets an earlier server ignore limitEach',
    promise: 'Limits apply',
    file: 'packages/protocol/src/codecs/consume-open.ts',
    before: 'isSet(name) && !known.includes(name)',
    after: "isSet(name) && name !== 'limitEach' && !known.includes(name)",
    tests: ['packages/protocol/src/codecs/consume-open.test.ts'],
  },
]
