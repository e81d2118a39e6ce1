/** The metrics that only a server on PostgreSQL has. */
import { Gauge, type Registry } from 'prom-client'
import type { DatabaseStatus } from '../served-database.js'

type Row = readonly [
  name: string,
  help: string,
  value: (status: DatabaseStatus) => number | boolean,
]

/** The value is unknown while the database is unreachable. */
const current =
  (value: Row[2]): Row[2] =>
  (status) =>
    status.isReachable ? value(status) : Number.NaN

const gauges: readonly Row[] = [
  ['reachable', '1 if the database has answered the last check.', (status) => status.isReachable],
  [
    'round_trip_seconds',
    'How long one statement of that check took.',
    current((status) => status.roundTripMs / 1000),
  ],
  ['schema_version', "The version of the log's schema.", (status) => status.schemaVersion],
  [
    'synchronous_commit',
    '0 if synchronous_commit is off. The log still turns it on for its own commits.',
    (status) => status.synchronousCommit !== 'off',
  ],
  [
    'synchronous_standby',
    '1 if a commit waits for a standby, so that a failover loses no acknowledged event.',
    (status) => status.hasSynchronousStandbys && status.synchronousCommit !== 'local',
  ],
  [
    'lock_waiters',
    "Connections that wait for the log's lock.",
    current((status) => status.lockWaiters),
  ],
  [
    'lock_wait_seconds',
    'How long the first of them has been waiting.',
    current((status) => status.lockWaitMs / 1000),
  ],
]

export function observeDatabase(registry: Registry, status: () => DatabaseStatus): void {
  for (const [name, help, value] of gauges) {
    new Gauge({
      name: `goethe_postgres_${name}`,
      help,
      registers: [registry],
      collect() {
        this.set(Number(value(status())))
      },
    })
  }
}
