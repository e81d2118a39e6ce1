/** Bugs in the examples that people copy: the move of a tenant, the relay and the audit trail. */
import type { Mutant } from '../mutant.js'

const move = 'examples/tenants/move-postgres.e2e.test.ts'
const relay = 'examples/tenants/relay.e2e.test.ts'
const audit = 'examples/audit/audit.int.test.ts'

export const mutants: Mutant[] = [
  {
    name: 'the fence does not wait for open transactions',
    promise: 'Acknowledged events are stored',
    file: 'examples/tenants/fence.sql',
    before: "in share mode'",
    after: "in access share mode'",
    tests: [move],
    title: 'lose no acknowledged event',
  },
  {
    name: "a tenant's old address gets an empty log",
    promise: 'A process stays with its log',
    file: 'examples/tenants/tenant-logs.mjs',
    before: 'createSchema: false',
    after: 'createSchema: true',
    tests: [move],
    title: 'lose no acknowledged event',
  },
  {
    name: "the relay's message id lacks the tenant",
    promise: 'No gap, no duplicate',
    file: 'examples/tenants/relay.mjs',
    before: '`${tenant}:${event.id}`',
    after: 'String(event.id)',
    tests: [relay],
    title: 'each event arrives once',
  },
  {
    name: 'the relay has no hold',
    promise: 'A hold keeps unfinished events',
    file: 'examples/tenants/relay.mjs',
    before: 'hold: true',
    after: 'hold: false',
    tests: [relay],
    title: 'each event arrives once',
  },
  {
    name: 'the check of a trail needs only one of the heads',
    promise: 'Histories do not mix',
    file: 'examples/audit/check.mjs',
    before: 'missing.size > 0',
    after: 'missing.size === heads.length',
    tests: [audit],
    title: 'only an earlier head',
  },
  {
    name: 'the mark of an erasure hides new content from the check',
    promise: 'Events do not change',
    file: 'examples/audit/check.mjs',
    before: 'event.redacted ? isEmpty(event) :',
    after: 'event.redacted ? true :',
    tests: [audit],
    title: 'under the mark of an erasure',
  },
  {
    name: 'all entries of a trail have the same salt',
    promise: 'Erasure is finished',
    file: 'examples/audit/trail.mjs',
    before: 'randomBytes(16)',
    after: "Buffer.from('salt and pepper')",
    tests: [audit],
    title: 'confirms a right guess',
  },
]
