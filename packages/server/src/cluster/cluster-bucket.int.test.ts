import { CoordinatorMemory } from '@goethe/cluster'
import { type Clock, systemClock } from '@goethe/core'
import { openLog } from '@goethe/store'
import { expect, test } from 'vitest'
import { seal } from '../../../bucket/src/format/link.js'
import type { Fault, Request } from '../../../bucket/tests-support/memory-objects.js'
import { newWorld, textsOf } from '../../../bucket/tests-support/world.js'
import { filesWith } from '../../../store/tests-support/files-with.js'
import { BucketCluster, names } from '../../tests-support/bucket-cluster.js'

const isLink = ({ method, name }: Request): boolean =>
  method === 'create' && name.startsWith('chain/')

/** Gives the first request that matches a fault, and lets no later one of that member through. Resolves with the member. */
function stopAt(
  cluster: BucketCluster,
  matches: (request: Request) => boolean,
  fault: Fault,
): Promise<string> {
  let stopped: string | undefined
  return new Promise((resolve) => {
    cluster.fault = (request, member) => {
      if (member === stopped) return new Promise(() => undefined)
      if (stopped !== undefined || !matches(request)) return undefined
      resolve((stopped = member))
      return fault
    }
  })
}

test('the keys of events hold through a failover, and after a restore', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start()
  const { stores } = cluster
  const readings = (...days: number[]) =>
    days.map((day) => ({ data: day, key: `m${day}`, time: `2019-05-0${day}` }))
  const follower = () => stores.stores.get(stores.followers[0]!)!.forwardingLog!
  await follower().append('readings', readings(2, 1))
  await stores.close(stores.leader)
  await stores.settled()
  expect(await follower().append('readings', readings(1, 3))).toMatchObject({ count: 1 })
  await cluster.log.bucket.flush()

  await using restored = await openLog(await world.restore())
  expect(await restored.append('readings', readings(4, 3, 2))).toMatchObject({ count: 1 })
  const events = await restored.read('readings').toArray()
  expect(events.map(({ time }) => time.getUTCDate())).toEqual([2, 1, 3, 4])
})

test('each leader continues the chain where the last one stopped, without a checkpoint', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start()
  for (const fault of ['refused', 'lost', 'late'] as const) {
    await cluster.log.append('orders', `before ${fault}`)
    const stopped = stopAt(cluster, isLink, fault)
    const flushing = cluster.log.bucket.flush().catch((error: unknown) => error)
    await cluster.handOver(await stopped)
    expect(await flushing).toMatchObject({ code: 'GOETHE_NOT_LEADER' })
    await cluster.stores.settled()
    await cluster.log.append('orders', `after ${fault}`)
    await world.memory.deliver()
    await cluster.expectShipped()
  }

  // The claim of a leader arrives after its successor has looked for the end of the chain.
  cluster.fault = () => undefined
  const first = cluster.stores.leader
  const stopped = stopAt(cluster, isLink, 'late')
  await cluster.handOver(first)
  const second = await stopped
  cluster.fault = async (request, member) => {
    if (member === second) return 'refused'
    if (isLink(request)) await world.memory.deliver()
    return undefined
  }
  await cluster.handOver(second)
  await cluster.stores.settled()
  cluster.fault = (request) =>
    isLink(request) ? world.memory.deliver().then(() => undefined) : undefined
  await cluster.log.append('orders', 'last')
  await cluster.expectShipped()
  expect(cluster.log.status().bucket).toMatchObject({
    role: 'writer',
    behindBytes: 0,
    error: undefined,
  })
  expect(world.memory.names('checkpoints/')).toHaveLength(1)
})

test('a leader refuses a copy of its cluster that has a later epoch', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start({ bucketLimits: { knockMs: 600_000 } })
  await cluster.log.bucket.flush()
  const knock = (): string => world.memory.objects.get('knock')!.bytes.toString()
  const { writer } = JSON.parse(knock().slice(32)) as { writer: string }
  const from = `${writer.split('/')[0]}/1000/copy`
  await world.memory.connect().put('knock', seal({ id: 'asks', to: writer, from }).bytes)
  await cluster.log.bucket.flush()
  expect(knock()).toContain('"answer":"staying"')
})

test('in an outage the cluster acknowledges, changes its leader, and keeps what the bucket lacks', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start()
  await cluster.log.bucket.flush()
  cluster.fault = () => 'refused'
  await cluster.log.append('people', { tags: ['person:4'], payload: 'Gretchen'.repeat(1000) })
  await cluster.log.redact('*', { match: { tags: ['person:4'] }, reason: 'asked', keepTags: [] })
  await cluster.log.append('orders', 'Faust')
  for (const member of cluster.stores.members.values()) await member.replication.releaseJournal!()
  // After a restart, only its journal has the entries.
  const next = cluster.stores.followers[0]!
  await cluster.stores.close(next)
  await cluster.stores.open(next)
  await cluster.stores.settled()
  await cluster.until(() => {
    const { leader, members } = cluster.stores
    if (leader !== next) members.get(leader)!.handOver(next)
    expect(leader).toBe(next)
  })
  await cluster.stores.settled()
  await cluster.log.append('orders', 'Egmont')
  await expect(cluster.log.bucket.flush()).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  const { writable, bucket } = cluster.log.status()
  expect([writable, bucket!.error!.code, bucket!.behindBytes > 0]).toEqual([
    true,
    'GOETHE_UNAVAILABLE',
    true,
  ])

  cluster.fault = () => undefined
  await cluster.expectShipped()
  expect(world.memory.names('checkpoints/')).toHaveLength(1)
  await cluster.log.waitForErasure()
  expect(filesWith(cluster.stores.path, 'Gretchen')).toEqual([])

  await cluster.log.append('diary', 'Mephisto')
  await cluster.log.bucket.flush()
  await cluster.log.deleteTopic('diary')
  expect(await world.objectsWith('Mephisto')).not.toEqual([])
  await cluster.log.bucket.purge()
  expect(await world.objectsWith('Mephisto')).toEqual([])
  await cluster.handOver()
  await cluster.stores.settled()
  await cluster.expectShipped()
  expect(world.memory.names('checkpoints/')).toHaveLength(1)
})

test('a member with a bucket reports a leader without one', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  cluster.hasBucket = false
  await cluster.start()
  const name = cluster.stores.followers[0]!
  cluster.hasBucket = true
  await cluster.stores.close(name)
  await cluster.stores.open(name)
  const store = cluster.stores.stores.get(name)!
  await cluster.until(() => {
    // A slow machine may have made it the leader.
    if (cluster.stores.leader === name) cluster.stores.members.get(name)!.handOver()
    expect(store.isBucketFailing).toBe(true)
  })
  await cluster.until(() => {
    const { leader, members } = cluster.stores
    if (leader !== name) members.get(leader)!.handOver(name)
    expect([leader, store.isBucketFailing]).toEqual([name, false])
  })
})

test('a running cluster joins with a checkpoint, which the next leader takes again if it is unfinished', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  const restart = async (): Promise<void> => {
    await Promise.all(names.map((name) => cluster.stores.close(name)))
    for (const name of names) await cluster.stores.open(name)
    await cluster.stores.settled()
  }
  cluster.hasBucket = false
  await cluster.start()
  await cluster.log.append('orders', 'Faust')
  expect(cluster.log.status().bucket).toBeUndefined()
  cluster.hasBucket = true
  const stopped = stopAt(
    cluster,
    ({ method, name }) => method === 'create' && name.startsWith('parts/'),
    'lost',
  )
  await restart()
  cluster.log.bucket.flush().catch(() => undefined)
  await cluster.handOver(await stopped)
  await cluster.stores.settled()
  await cluster.log.append('orders', 'Egmont')
  await cluster.expectShipped()
  expect(world.memory.names('checkpoints/')).toHaveLength(1)

  // Full disks drop the entries that the bucket lacks, so another checkpoint follows.
  cluster.fault = () => 'refused'
  await cluster.log.append('orders', 'Tasso')
  const { lsn } = cluster.stores.members.get(cluster.stores.leader)!.store.applied
  for (const name of names) cluster.stores.full.add(name)
  await cluster.until(() => {
    for (const member of cluster.stores.members.values())
      expect(member.journalOf(0).base().lsn).toBeGreaterThanOrEqual(lsn)
  })
  cluster.stores.full.clear()
  await restart()
  cluster.fault = () => undefined
  await cluster.until(() => cluster.log.bucket.flush())
  await cluster.expectShipped()
  expect(world.memory.names('checkpoints/')).toHaveLength(2)
})

test.for([
  ['a coordinator, whose record names the lost stores', { times: { leaseMs: 1000 } }],
  ['a named leader', { namedLeader: 'goethe-0' }],
] as const)(
  'a cluster that loses all three disks comes back from its bucket: %s',
  async ([, options]) => {
    await using world = await newWorld()
    await using cluster = new BucketCluster(world)
    await cluster.start(options)
    await cluster.log.append('orders', 'Faust')
    await cluster.log.bucket.purge()
    await cluster.log.append('orders', 'Egmont')

    // One empty member gets the log from the others, and leaves the bucket alone.
    const follower = cluster.stores.followers[0]!
    const asking = new Set<string>()
    await cluster.loseDisks(follower)
    cluster.fault = (_, member) => void asking.add(member)
    await cluster.stores.open(follower)
    await cluster.stores.settled()
    expect(asking).not.toContain(follower)

    await cluster.log.bucket.flush()
    const { id } = cluster.log
    await cluster.loseDisks(...names)
    // An outage does not count as an empty bucket.
    cluster.fault = () => 'refused'
    for (const name of names) await cluster.stores.open(name)
    await cluster.until(() => {
      const failing = [...cluster.stores.stores.values()].filter((one) => one.isBucketFailing)
      expect(failing.map(({ state }) => state)).toMatchObject([
        { reason: expect.stringContaining('the bucket') },
      ])
    })
    expect([...cluster.stores.stores.values()].some(({ isReadable }) => isReadable)).toBe(false)
    cluster.fault = () => undefined
    await cluster.until(() => cluster.stores.leader)
    await cluster.stores.settled()
    await cluster.log.append('orders', 'Tasso')
    for (const { log } of cluster.stores.stores.values()) {
      await log.confirm()
      expect([log.id, await textsOf(log as never)]).toEqual([id, ['Faust', 'Egmont', 'Tasso']])
    }
    await cluster.expectShipped()
  },
)

test('a cluster and an embedded log restore each other, also if the lead moves during the restore', async () => {
  await using world = await newWorld()
  const embedded = await world.open('embedded', { bucket: { limits: { objectBytes: 2000 } } })
  const texts: string[] = []
  for (let round = 0; round < 8; round++) {
    texts.push(String(round).repeat(3000))
    await embedded.append(`topic-${round}`, texts[round]!)
    await (round === 3 ? embedded.bucket.purge() : embedded.bucket.flush())
  }
  await using cluster = new BucketCluster(world)
  const isServed = (): boolean =>
    [...cluster.stores.stores.values()].some(({ isReadable }) => isReadable)
  const last = world.memory.names('chain/').at(-1)
  const stopped = stopAt(cluster, ({ name }) => name === last, 'refused')
  await cluster.begin({ bucketLimits: { objectBytes: 2000, silenceMs: Infinity } })
  const first = await stopped
  await cluster.until(async () => expect((await cluster.entries(first)).length).toBeGreaterThan(1))
  await cluster.handOver(first)

  // The writer still runs, so the cluster serves nothing.
  const reasons = (): string =>
    JSON.stringify([...cluster.stores.stores.values()].map(({ state }) => state))
  await cluster.until(() => expect(reasons()).toContain('GOETHE_LOCKED'))
  expect(isServed()).toBe(false)
  await embedded.append('orders', 'Faust')
  await embedded.close()
  await cluster.until(() => cluster.stores.leader)
  await cluster.stores.settled()
  await cluster.log.append('orders', 'Egmont')
  // Only the format of an embedded log names its segments.
  await cluster.expectShipped('!meta!format')

  const limits = { silenceMs: Infinity }
  let refusal: unknown
  world
    .open('rival', { bucket: { takeOver: true, limits } })
    .catch((error: unknown) => (refusal = error))
  await cluster.until(() => expect(refusal).toMatchObject({ code: 'GOETHE_LOCKED' }))
  await cluster.loseDisks(...names)
  const successor = await world.open('embedded')
  expect(await textsOf(successor)).toEqual([...texts, 'Faust', 'Egmont'])
})

test('a cluster leaves a bucket alone that has writes which a recovery has lost', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start()
  await cluster.log.append('orders', 'Faust')
  const behind = cluster.stores.followers[0]!
  await cluster.stores.close(behind)
  await cluster.log.append('orders', 'Egmont')
  await cluster.log.bucket.flush()
  const others = names.filter((name) => name !== behind)
  await cluster.loseDisks(...others)
  const objects = world.memory.names()
  for (const name of names) await cluster.stores.open(name)
  cluster.stores.members.get(behind)!.recover(60_000)
  await cluster.stores.settled()
  for (const text of ['Tasso', 'Werther', 'Stella']) await cluster.log.append('orders', text)
  await expect(cluster.log.bucket.flush()).rejects.toMatchObject({ code: 'GOETHE_DIVERGED' })
  await cluster.handOver()
  await cluster.stores.settled()
  await expect(cluster.log.bucket.flush()).rejects.toMatchObject({ code: 'GOETHE_DIVERGED' })
  expect(cluster.log.status()).toMatchObject({
    writable: true,
    bucket: { error: { code: 'GOETHE_DIVERGED' } },
  })
  expect(world.memory.names()).toEqual(objects)
})

test('a leader that stops ships its writes before it hands over', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  const system = systemClock()
  let isPatient = false
  const clock: Clock = {
    now: () => system.now(),
    setTimer: (callback, delayMs, kind) =>
      system.setTimer(callback, isPatient && delayMs >= 2000 ? 600_000 : delayMs, kind),
  }
  await cluster.start({ clockOf: () => clock })
  await cluster.log.append('orders', 'Faust')
  const { leader, stores } = cluster.stores
  cluster.fault = (_, member) => (member === leader ? undefined : 'refused')
  isPatient = true
  await stores.get(leader)!.handOver(60_000)
  isPatient = false
  expect(await world.objectsWith('Faust')).not.toEqual([])
})

test('empty members with the names and the record of a living cluster leave it alone', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await using doubles = new BucketCluster(world)
  const options = { coordination: new CoordinatorMemory(), times: { leaseMs: 1500, renewMs: 100 } }
  await cluster.start(options)
  await cluster.log.bucket.flush()
  let requests = 0
  doubles.fault = () => void requests++
  await doubles.begin(options)
  let renewals = 0
  const stop = options.coordination.coordinator().watch(() => void renewals++)
  await doubles.until(() => expect(renewals).toBeGreaterThan(20))
  stop()
  expect(requests).toBe(0)
  await cluster.log.append('orders', 'Faust')
  await cluster.expectShipped()
})
