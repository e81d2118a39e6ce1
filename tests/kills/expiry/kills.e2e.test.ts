import { expect, test } from 'vitest'
import { hasPostgres } from '../../../packages/postgres/tests-support/postgres-server.js'
import { runKills } from '../run-kills.js'

async function assertNoLoss(way: string): Promise<void> {
  const summary = await runKills('expiry', '--way', way, '--rounds', '1')
  expect(summary).toContain(' 0 lost, 0 old events, 0 empty topics, 0 problems')
}

test.each(['directory', 'server'])('a killed expiry on a %s loses no young event', assertNoLoss)

test.skipIf(!hasPostgres)('a killed expiry in PostgreSQL loses no young event', () =>
  assertNoLoss('postgres'),
)
