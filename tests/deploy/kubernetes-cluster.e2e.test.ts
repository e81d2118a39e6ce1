import { describe, expect, it } from 'vitest'
import { patientMembers } from '../cluster/timeouts.js'
import { SteadyAppends } from '../server/steady-appends.js'
import { KubernetesCluster, role } from './kubernetes-cluster.js'
import { unusedRights } from './role.js'

const topic = 'orders'

// The tests start three processes each, and wait for events that take seconds.
const timeout = 300_000

describe('three members in Kubernetes', { timeout }, () => {
  it('elect a leader through a Lease, survive a crash, and need exactly the rights of the Role', async () => {
    await using cluster = await KubernetesCluster.start()
    const { api } = cluster
    await using log = cluster.connect()
    const first = await cluster.leader()
    expect(cluster.lease.spec).toMatchObject({ holderIdentity: first, leaseTransitions: 1 })
    const appends = new SteadyAppends(log, topic, 5, 10)
    await appends.acknowledged.reaches(100)

    await cluster.end(first, 'SIGKILL')
    const second = await cluster.leader(first)
    await appends.acknowledged.reaches(appends.acknowledged.count + 100)
    await appends.end()
    expect(cluster.lease.spec).toMatchObject({ holderIdentity: second, leaseTransitions: 2 })
    const events = await log.read(topic).toArray()
    expect(events.map(({ id }) => id)).toEqual(ascending(appends.ids))

    await cluster.run(first)
    await cluster.follows(first)
    expect(api.asked.filter((right) => !api.allows(right))).toEqual([])
    expect(unusedRights(role, api.asked)).toEqual([])
  })

  it('use TLS among each other and with known clients, as in production', async () => {
    await using cluster = await KubernetesCluster.start({ settings: 'overlays/production' })
    const first = await cluster.leader()
    await Promise.all(cluster.names.filter((name) => name !== first).map(cluster.follows))
    await using log = cluster.connect()
    await log.append(topic, Buffer.from('Faust'))
    await cluster.end(first, 'SIGKILL')
    await log.append(topic, Buffer.from('Egmont'))
    const events = await log.read(topic).toArray()
    expect(events.map((event) => event.text())).toEqual(['Faust', 'Egmont'])
    await expect(log.append('invoices', Buffer.from('Faust'))).rejects.toMatchObject({
      code: 'GOETHE_FORBIDDEN',
    })
  })

  it("hand over when the leader's pod is stopped, and no append fails", async () => {
    await using cluster = await KubernetesCluster.start({ flags: patientMembers })
    const first = await cluster.leader()
    await Promise.all(cluster.names.filter((name) => name !== first).map(cluster.follows))
    await using log = cluster.connect()
    const appends = new SteadyAppends(log, topic, 5, 10)
    await appends.acknowledged.reaches(100)
    await cluster.end(first, 'SIGTERM')
    await appends.acknowledged.reaches(appends.acknowledged.count + 100)
    await appends.end()
    expect(cluster.lease.spec.leaseTransitions).toBe(2)
    expect(await log.describe(topic)).toMatchObject({ count: appends.texts.length })
  })

  it('can be restarted one after the other, and no append fails', async () => {
    await using cluster = await KubernetesCluster.start()
    await cluster.leader()
    await using log = cluster.connect()
    const appends = new SteadyAppends(log, topic, 5, 10)
    // A StatefulSet restarts the last pod first, and waits until each pod is ready.
    for (const name of cluster.names.toReversed()) {
      await cluster.end(name, 'SIGTERM')
      await appends.acknowledged.reaches(appends.acknowledged.count + 20)
      await appends.slowlyUntil(cluster.run(name))
      await cluster.isReady(name)
    }
    await appends.end()
    const events = await log.read(topic).toArray()
    expect(events.map(({ id }) => id)).toEqual(ascending(appends.ids))
  })

  it('can start one after the other, each when the previous one is ready', async () => {
    await using cluster = await KubernetesCluster.prepare()
    // A StatefulSet does this with `podManagementPolicy: OrderedReady`.
    const startAll = async (): Promise<void> => {
      for (const name of cluster.names) {
        await cluster.run(name)
        await cluster.isReady(name)
      }
    }
    await startAll()
    await using log = cluster.connect()
    await log.append(topic, Buffer.from('Faust'))
    await Promise.all(cluster.names.map((name) => cluster.delete(name)))
    await startAll()
    await log.append(topic, Buffer.from('Egmont'))
    const events = await log.read(topic).toArray()
    expect(events.map((event) => event.text())).toEqual(['Faust', 'Egmont'])
  })

  it('lose nothing with the disks of the leader and a follower, if the third one was in sync', async () => {
    await using cluster = await KubernetesCluster.start()
    const leader = await cluster.leader()
    const [one, other] = cluster.names.filter((name) => name !== leader) as [string, string]
    await Promise.all([one, other].map(cluster.follows))
    await using log = cluster.connect()
    await log.append(topic, Buffer.from('before'))
    for (const name of [leader, one]) {
      await cluster.end(name, 'SIGKILL')
      await cluster.loseDisk(name)
    }
    // This member leads, but accepts no writes until there is a second copy.
    await cluster.explains(other, 'in sync 1 of 2 needed')
    await Promise.all([leader, one].map((name) => cluster.run(name)))
    await log.append(topic, Buffer.from('after'))
    await Promise.all([leader, one].map(cluster.follows))
    const events = await log.read(topic).toArray()
    expect(events.map((event) => event.text())).toEqual(['before', 'after'])
  })
})

function ascending(ids: readonly bigint[]): bigint[] {
  return [...ids].sort((first, second) => (first < second ? -1 : 1))
}
