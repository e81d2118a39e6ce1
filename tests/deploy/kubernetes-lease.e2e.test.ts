// Tests changes of the Lease that members use to elect a leader: others delete it, take it, or
// restore an old one.
import { connect } from '@goethe/client'
import { describe, expect, it } from 'vitest'
import { patientMembers } from '../cluster/timeouts.js'
import { SteadyAppends } from '../server/steady-appends.js'
import { KubernetesCluster } from './kubernetes-cluster.js'

const topic = 'orders'

// The tests start three processes each, and wait for events that take seconds.
const timeout = 300_000

describe('three members in Kubernetes', { timeout }, () => {
  it('keep reading and writing while the API server is down for longer than the Lease lasts', async () => {
    await using cluster = await KubernetesCluster.start({ flags: patientMembers })
    const { api } = cluster
    const leader = await cluster.leader()
    await using log = cluster.connect()
    const appends = new SteadyAppends(log, topic, 5, 100)
    const { renewTime, leaseDurationSeconds } = cluster.lease.spec
    api.refusesWith = 503
    // Each member sends about two requests a second.
    const reads = (): number => api.requests.filter((what) => what === 'get leases').length
    const enough = reads() + cluster.names.length * 2 * (leaseDurationSeconds + 2)
    while (reads() < enough) await api.nextRequest('get leases')
    await appends.acknowledged.reaches(appends.acknowledged.count + 100)
    expect(await cluster.state(leader)).toBe('open')
    api.refusesWith = undefined
    while (cluster.lease.spec.renewTime === renewTime) await api.nextRequest('update leases')
    await appends.end()
    expect(cluster.lease.spec).toMatchObject({ holderIdentity: leader, leaseTransitions: 1 })
    expect(await log.describe(topic)).toMatchObject({ count: appends.texts.length })
  })

  it('continue without a deleted Lease, report it, and create no new one', async () => {
    await using cluster = await KubernetesCluster.start({ flags: patientMembers })
    const { api, lease, names } = cluster
    const leader = await cluster.leader()
    const followers = names.filter((name) => name !== leader)
    await Promise.all(followers.map(cluster.follows))
    await using log = cluster.connect()
    cluster.putLease(undefined)
    await Promise.all(names.map((name) => cluster.explains(name, 'record of the cluster is gone')))
    await log.append(topic, Buffer.from('meanwhile'))
    expect(await cluster.state(leader)).toBe('open')
    for (const name of followers) expect(await cluster.state(name)).toBe('following')
    expect(cluster.lease).toBeUndefined()

    cluster.putLease(lease)
    await api.nextRequest('update leases')
    await log.append(topic, Buffer.from('and on'))
    await Promise.all(names.map((name) => cluster.explains(name, undefined)))
    expect(cluster.lease.spec).toMatchObject({ holderIdentity: leader, leaseTransitions: 1 })
  })

  it('get a new Lease from an operator after it was deleted', async () => {
    await using cluster = await KubernetesCluster.start({ flags: patientMembers })
    const leader = await cluster.leader()
    const followers = cluster.names.filter((name) => name !== leader)
    await Promise.all(followers.map(cluster.follows))
    await using log = cluster.connect()
    await log.append(topic, Buffer.from('before'))
    cluster.putLease(undefined)
    await cluster.explains(leader, 'record of the cluster is gone')
    await using operator = connect(cluster.server(leader).address)
    await operator.cluster.recover()
    await log.append(topic, Buffer.from('after'))
    await Promise.all(followers.map(cluster.follows))
    // The new epoch is much higher, in case later epochs were used that these members do not know
    // of.
    expect(cluster.lease.spec).toMatchObject({ holderIdentity: leader, leaseTransitions: 1001 })
    const events = await log.read(topic).toArray()
    expect(events.map((event) => event.text())).toEqual(['before', 'after'])
  })

  it('refuse a Lease with an earlier epoch, as from a backup, until an operator decides', async () => {
    await using cluster = await KubernetesCluster.start({ flags: patientMembers })
    const first = await cluster.leader()
    await Promise.all(cluster.names.filter((name) => name !== first).map(cluster.follows))
    await using log = cluster.connect()
    await log.append(topic, Buffer.from('before'))
    const old = cluster.lease
    await using asked = connect(cluster.server(first).address)
    await asked.cluster.handOver(1)
    const second = await cluster.leader(first)
    await cluster.follows(first)
    await log.append(topic, Buffer.from('meanwhile'))
    cluster.putLease(old)
    const why = 'the record is of epoch 1, but 2 was seen already'
    await Promise.all(cluster.names.map((name) => cluster.explains(name, why)))
    expect(cluster.lease.spec).toMatchObject({ holderIdentity: first, leaseTransitions: 1 })

    await using operator = connect(cluster.server(second).address)
    await operator.cluster.recover()
    await log.append(topic, Buffer.from('after'))
    expect(cluster.lease.spec).toMatchObject({ holderIdentity: second, leaseTransitions: 1002 })
    const events = await log.read(topic).toArray()
    expect(events.map((event) => event.text())).toEqual(['before', 'meanwhile', 'after'])
  })

  it('leave the Lease to another program that has taken it, until it expires', async () => {
    await using cluster = await KubernetesCluster.start({ flags: patientMembers })
    const leader = await cluster.leader()
    await using log = cluster.connect()
    await log.append(topic, Buffer.from('before'))
    // client-go takes over an expired Lease like this: it writes the fields, and keeps the
    // annotations.
    const now = new Date().toISOString().replace('Z', '000Z')
    const spec = {
      holderIdentity: 'somebody_else',
      leaseDurationSeconds: 3_600,
      acquireTime: now,
      renewTime: now,
      leaseTransitions: 2,
    }
    cluster.putLease({ ...cluster.lease, spec })
    await cluster.explains(leader, 'belongs to "somebody_else"')
    expect(cluster.lease.spec).toMatchObject({ holderIdentity: 'somebody_else' })

    // client-go releases a Lease by setting a short duration.
    cluster.putLease({ ...cluster.lease, spec: { ...spec, leaseDurationSeconds: 1 } })
    await log.append(topic, Buffer.from('after'))
    expect(cluster.names).toContain(cluster.lease.spec.holderIdentity)
    expect(cluster.lease.spec.leaseTransitions).toBe(3)
    const events = await log.read(topic).toArray()
    expect(events.map((event) => event.text())).toEqual(['before', 'after'])
  })
})
