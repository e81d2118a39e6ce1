// Members of other releases in the cluster. They run this code, and report the features of their release.
import { formatOf } from '@goethe/core/internal/format'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import type { MemberReport } from '../../../cluster/src/gossip/member-state.js'
import type * as reports from '../../../cluster/src/member/member-report.js'

const oldestPath = '../../../cluster/src/gossip/oldest-format.js'
const reportPath = '../../../cluster/src/member/member-report.js'
// In these tests, the previous release knows only `attributes`, so `idempotency` is a new feature.
const previous = formatOf(['attributes'])
const reported = new Map<string, Partial<MemberReport>>()

vi.resetModules()
vi.doMock(oldestPath, () => ({ oldestFormat: previous }))
vi.doMock(reportPath, async (original): Promise<typeof reports> => {
  const { memberReport } = await original<typeof reports>()
  return {
    memberReport: (replica, condition) => ({
      ...memberReport(replica, condition),
      ...reported.get(replica.member),
    }),
  }
})
const { ClusteredStores } = await import('../../tests-support/clustered-stores.js')
afterAll(() => {
  vi.doUnmock(oldestPath)
  vi.doUnmock(reportPath)
  vi.resetModules()
})

const keyed = { idempotencyKey: 'once' }

/** Starts a cluster, and restarts a follower as a member with this report. */
async function clusterWith(report: Partial<MemberReport>) {
  const cluster = await ClusteredStores.start({ namedLeader: 'goethe-0' })
  onTestFinished(() => cluster[Symbol.asyncDispose]())
  const restart = async (changes: Partial<MemberReport>): Promise<void> => {
    await cluster.close('goethe-2')
    reported.set('goethe-2', changes)
    await cluster.open('goethe-2')
  }
  onTestFinished(() => reported.clear())
  await restart(report)
  const status = () => cluster.members.get('goethe-0')!.status
  return { cluster, restart, status, log: cluster.stores.get('goethe-0')!.forwardingLog! }
}

test('the log gets a new feature only when all members know it', async () => {
  const { cluster, restart, status, log } = await clusterWith({ logFormat: previous })
  await expect.poll(() => status().members.get('goethe-2')?.report.logFormat).toBe(previous)
  await cluster.settled()
  await log.append('a', { type: 'Known' })
  await expect(log.append('a', 'x', keyed)).rejects.toMatchObject({
    code: 'GOETHE_FORMAT',
    message: expect.stringContaining('upgrade goethe-2 first') as string,
  })
  expect(cluster.stores.get('goethe-0')!.log.status().features).not.toContain('idempotency')

  await restart({})
  await expect.poll(() => status().members.get('goethe-2')?.report.logFormat).not.toBe(previous)
  await log.append('a', 'x', keyed)
  await cluster.settled()
  await expect.poll(() => cluster.stores.get('goethe-2')!.log.read('a').toArray()).toHaveLength(2)
})

test('a member that lacks a feature of the previous release is refused until it is upgraded', async () => {
  const { cluster, restart, status, log } = await clusterWith({ logFormat: 1 })
  for (const name of ['goethe-0', 'goethe-2']) {
    const refusals = () => [...cluster.members.get(name)!.status.refusals.values()].join()
    await expect.poll(refusals).toMatch(/goethe-2 runs a release before 0.14.*upgrade it to 0.14/)
  }
  await log.append('a', 'x')
  await expect.poll(() => status().replica.inSync).toHaveLength(2)

  await restart({})
  await expect.poll(() => status().replica.inSync).toHaveLength(3)
  await expect.poll(() => status().refusals.size).toBe(0)
})
