// Tests members that return with an empty disk, or that do not belong to the cluster.
import { connect } from '@goethe/client'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { LocalCluster, hasEtcd } from './local-cluster.js'
import { patientMembers } from './timeouts.js'
import { Workload } from './workload.js'

const timeout = 300_000

describe.skipIf(!hasEtcd)('a member', { timeout }, () => {
  let cluster: LocalCluster

  beforeAll(async () => {
    cluster = await LocalCluster.start({ flags: patientMembers })
  }, timeout)

  beforeEach(() => cluster.allInSync(), timeout)

  afterAll(() => cluster[Symbol.asyncDispose](), timeout)

  test('that has lost its disk gets all data from the leader', async () => {
    await using work = new Workload(cluster, 'steady')
    // The journal keeps 100 entries.
    await work.appends.acknowledged.reaches(250)
    // A member that stops writes all its data to the store, and then no longer needs its journal.
    // So the leader cannot send the missing entries from the journal.
    for (const name of cluster.names) {
      await cluster.end(name, 'SIGTERM')
      await work.appends.slowlyUntil(cluster.run(name))
      await cluster.allInSync()
    }
    const [follower] = await cluster.followers()
    const { name } = follower!
    await cluster.end(name, 'SIGTERM')
    await cluster.emptyDisk(name)
    const { server } = await cluster.run(name)
    await server.line('The log was replaced by that of the leader')
    await cluster.allInSync()
    const { acknowledged, tails } = await work.finish()
    expect(tails).toEqual([acknowledged, acknowledged, acknowledged])
    await cluster.contents()
  })

  test('with another secret is kept out, and all members report it', async () => {
    const [follower, other] = await cluster.followers()
    const { name } = follower!
    await cluster.end(name, 'SIGTERM')
    const stranger = await cluster.run(name, { secret: 'a secret of somebody else' })
    for (const { server } of [stranger, other!])
      await server.line(({ problem }) => /secret/.test(String(problem)))
    await expect
      .poll(async () => (await cluster.status(name)).summary[1], { timeout })
      .toMatch(new RegExp(`^Not writable through ${name}: .*shared secret`))
    // The leader reports it as soon as it has tried to connect again.
    await expect
      .poll(async () => (await cluster.status((await cluster.leader()).name)).concerns, { timeout })
      .toContainEqual(expect.stringContaining('shared secret'))
    await cluster.end(name, 'SIGTERM')
    const { server } = await cluster.run(name)
    await cluster.allInSync()
    expect(server.stderr).toBe('')
  })

  test('of another cluster is kept out, and reports it', async () => {
    const [follower] = await cluster.followers()
    const { name } = follower!
    await cluster.end(name, 'SIGTERM')
    await cluster.emptyDisk(name)
    // Starts a cluster of its own, with another record and without the other members. If it heard
    // from them before it has created that record, it would wait to join them.
    await cluster.run(name, { alone: true, secret: 'a secret of its own' })
    await expect.poll(async () => (await cluster.status(name)).role, { timeout }).toBe('leader')
    await cluster.end(name, 'SIGTERM')
    const stranger = await cluster.run(name)
    await stranger.server.line(({ problem }) => /cluster/.test(String(problem)))
    await expect
      .poll(async () => (await cluster.status(name)).summary[1], { timeout })
      .toMatch(
        /^Not writable through goethe-\d: the record is that of cluster .*, this store belongs to .*\.$/,
      )
    // The other members continue without it.
    await using log = connect([...cluster.addresses])
    await log.append('plays', Buffer.from('Faust'))
  })
})
