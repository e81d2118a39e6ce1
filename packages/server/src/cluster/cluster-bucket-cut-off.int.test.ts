import { clusterBucket } from '@goethe/bucket'
import { type Clock, type GoetheError, systemClock } from '@goethe/core'
import { expect, test } from 'vitest'
import { type Link, seal } from '../../../bucket/src/format/link.js'
import { type World, newWorld } from '../../../bucket/tests-support/world.js'
import { BucketCluster } from '../../tests-support/bucket-cluster.js'

const named = { namedLeader: 'goethe-0' }
const followers = ['goethe-1', 'goethe-2']
const unconfirmed = { code: 'GOETHE_UNAVAILABLE', message: expect.stringContaining('still leads') }

/** A leader cannot tell members that have stopped from members that have chosen its successor. */
async function cutOff({ stores }: BucketCluster): Promise<void> {
  await Promise.all(followers.map((name) => stores.close(name)))
}

function lastLink({ memory }: World): Link {
  const text = memory.objects.get(memory.names('chain/').at(-1)!)!.bytes.toString()
  return JSON.parse(text.slice(32, text.indexOf('\n'))) as Link
}

/** Resolves with the link by which the leader refuses a newcomer. */
async function refusal(world: World, cluster: BucketCluster, id: string): Promise<Link> {
  const knock = seal({ id, to: lastLink(world).writer, from: 'newcomer' }).bytes
  await world.memory.connect().put('knock', knock)
  await cluster.until(() => expect(lastLink(world).answers).toBe(id))
  return lastLink(world)
}

test('a leader that is cut off confirms no flush and no purge', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  const { bucket } = cluster.log
  await cluster.log.append('orders', 'Faust')
  await bucket.flush()
  await cutOff(cluster)
  const checkpoints = world.memory.names('checkpoints/')
  await Promise.all([
    expect(bucket.flush()).rejects.toMatchObject(unconfirmed),
    expect(bucket.purge()).rejects.toMatchObject(unconfirmed),
  ])
  expect(world.memory.names('checkpoints/')).toEqual(checkpoints)
})

test('a leader reports lag and an error for as long as it is cut off', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  const { bucket } = cluster.log
  await bucket.flush()
  await cutOff(cluster)
  world.time.advance(3000)
  expect(bucket.status().behindMs).toBeGreaterThanOrEqual(3000)
  await cluster.until(() => expect(bucket.status().error).toEqual(unconfirmed))

  for (const name of followers) await cluster.stores.open(name)
  await cluster.until(() => expect(bucket.status().error).toBeUndefined())
  await cluster.until(async () => {
    await bucket.flush()
    expect(bucket.status().behindMs).toBe(0)
  })
})

test('the links of a leader speak only for the time until it was cut off', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  await cluster.log.bucket.flush()
  world.time.advance(5000)
  await cluster.log.bucket.flush()
  const cutAt = Number(world.clock.now() / 1_000_000n)
  await cutOff(cluster)
  for (const id of ['first', 'second', 'third']) {
    const { since, time } = await refusal(world, cluster, id)
    expect([since, time > cutAt]).toEqual([cutAt, true])
  }
})

test('a leader that is cut off ships its own writes when it stops', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  const system = systemClock()
  let isPatient = false
  const clock: Clock = {
    now: () => system.now(),
    setTimer: (callback, delayMs, kind) =>
      system.setTimer(callback, isPatient && delayMs >= 2000 ? 600_000 : delayMs, kind),
  }
  await cluster.start({ ...named, clockOf: () => clock })
  await cluster.log.bucket.flush()
  await cluster.log.append('orders', 'Faust')
  await cutOff(cluster)
  isPatient = true
  await cluster.stores.close('goethe-0')
  expect(await world.objectsWith('Faust')).not.toEqual([])
})

test('a leader that a writer of its own cluster refuses names the former leader', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  await cluster.log.bucket.flush()
  const member = cluster.stores.members.get('goethe-0')!
  const place = { ...world.place(world.memory.connect()), limits: { silenceMs: Infinity } }
  const errors: GoetheError[] = []
  const next = clusterBucket(place, world.clock).lead(
    member.journalOf(member.status.replica.epoch),
    { onReady: () => undefined, onRestore: () => undefined, onError: (one) => errors.push(one) },
  )
  await cluster.until(() => expect(errors).not.toEqual([]))
  await next.end()
  expect(errors[0]).toMatchObject({
    code: 'GOETHE_LOCKED',
    message: expect.stringContaining("this cluster's former leader"),
  })
  expect(errors[0]!.message).not.toContain('takeOver')
})
