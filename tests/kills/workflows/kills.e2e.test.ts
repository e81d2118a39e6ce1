import { expect, test } from 'vitest'
import { onlyInAll } from '../../../packages/core/tests-support/all-tests.js'
import { hasEtcd } from '../../../packages/cluster/tests-support/etcd-process.js'
import { hasPostgres } from '../../../packages/postgres/tests-support/postgres-server.js'
import { runKills } from '../run-kills.js'

async function oneRound(way: string): Promise<string> {
  return runKills('workflows', '--way', way, '--rounds', '1')
}

test('runs in a shared directory survive the kills of their worker and the owner', async () => {
  expect(await oneRound('shared')).toMatch(/killed owners: 1\).* 0 lost, 0 stuck, 0 doubled/)
})

test.skipIf(!hasPostgres)('runs in PostgreSQL survive the kill of their worker', async () => {
  expect(await oneRound('postgres')).toMatch(/killed workers: 1\).* 0 lost, 0 stuck, 0 doubled/)
})

test.skipIf(!hasEtcd).each(onlyInAll('cluster'))(
  'runs in a %s survive the kills of their worker and the leader',
  async (way) => {
    expect(await oneRound(way)).toMatch(/killed leaders: 1\).* 0 lost, 0 stuck, 0 doubled/)
  },
)
