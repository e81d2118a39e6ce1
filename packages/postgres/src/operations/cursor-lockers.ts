import type { Operation } from './index.js'

/** The operations that may wait for the lock of all cursors. operations.slow.test.ts compares this list with the SQL. */
export const cursorLockers: ReadonlySet<Operation> = new Set<Operation>([
  'begin_cursor',
  'begin_import',
  'catch_up',
  'commit_cursor',
  'consume',
  'delete_cursor',
  'delete_events',
  'delete_topic_if',
  'end_delays',
  'end_erasure',
  'expire_events',
  'heartbeat',
  'join_consumer',
  'pause_consumer',
  'redact_events',
  'release_trimmed_jobs',
  'remote_step',
  'repair_floors',
  'set_hold',
  'settle_letters',
])
