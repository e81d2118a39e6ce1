import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { LocalMembers } from '../../tests-support/local-members.js'

it('each member releases its journal by itself, and the cluster goes on without snapshots', async () => {
  await using folder = await tempFolder()
  await using cluster = new LocalMembers(folder.path, ['a', 'b', 'c'])
  for (const name of cluster.names) await cluster.start(name)
  const leader = await cluster.steadyLeader()
  await leader.log!.append('orders', 'Faust')
  const { appliedLsn } = leader.member.status
  for (const member of cluster.running.values()) {
    await expect.poll(() => member.member.status.appliedLsn).toBeGreaterThanOrEqual(appliedLsn)
    expect(member.journal.epochs.base.lsn).toBe(0)
    await member.level.localCopy.releaseJournal!()
    expect(member.journal.epochs.base.lsn).toBeGreaterThanOrEqual(appliedLsn)
  }
  await leader.kill()
  cluster.isTimeStopped = false
  const next = await cluster.steadyLeader()
  expect(await next.log!.append('orders', 'Egmont')).toMatchObject({ lastSequence: 2 })
  expect([...cluster.running.values()].map(({ replaced }) => replaced)).toEqual([0, 0])
})
