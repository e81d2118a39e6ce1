import { cp, rename, rm } from 'node:fs/promises'
import { EpochNames } from '@goethe/core/internal/level'
import { expect, test, vi } from 'vitest'
import { seal } from '../../../bucket/src/format/link.js'
import { newWorld, textsOf } from '../../../bucket/tests-support/world.js'
import { filesWith } from '../../../store/tests-support/files-with.js'
import { BucketCluster, names } from '../../tests-support/bucket-cluster.js'

/** Without a coordinator, the disks are all that a cluster remembers. */
const named = { namedLeader: 'goethe-0' }

async function restart(
  { stores }: BucketCluster,
  withDisk?: (directory: string) => Promise<void>,
): Promise<void> {
  await Promise.all(names.map((name) => stores.close(name)))
  for (const name of names) await withDisk?.(stores.directoryOf(name))
  for (const name of names) await stores.open(name)
  await stores.settled()
}

const keep = (directory: string): Promise<void> =>
  cp(directory, `${directory}-kept`, { recursive: true })

async function goBack(directory: string): Promise<void> {
  await rm(directory, { recursive: true })
  await rename(`${directory}-kept`, directory)
}

async function redactSecret({ log }: BucketCluster): Promise<void> {
  const secret = { tags: ['person:4'], payload: 'Gretchen'.repeat(1000) }
  // After a restart, the leader refuses tags until each member has reported that it reads them.
  await vi.waitFor(() => log.append('people', secret), { timeout: 60_000, interval: 10 })
  await log.redact('*', { match: { tags: ['person:4'] }, reason: 'asked', keepTags: [] })
}

async function expectErased(cluster: BucketCluster): Promise<void> {
  await cluster.until(() => expect(filesWith(cluster.stores.path, 'Gretchen')).toEqual([]))
  await cluster.log.waitForErasure()
}

test.for([
  ['the same epoch', 0],
  ['a later epoch', 2],
] as const)(
  'a cluster leaves a bucket alone in which its copy has written in %s',
  async ([, restarts]) => {
    await using world = await newWorld()
    await using cluster = new BucketCluster(world)
    await cluster.start(named)
    await cluster.log.append('orders', 'Faust')
    await restart(cluster, keep)
    for (let count = 0; count < restarts; count++) await restart(cluster)
    await cluster.log.append('orders', 'a test')
    await cluster.expectShipped()

    await restart(cluster, goBack)
    const objects = world.memory.names()
    for (let count = 0; count < 8; count++) {
      await cluster.log.append('orders', 'Egmont')
      await expect(cluster.log.bucket.flush()).rejects.toMatchObject({ code: 'GOETHE_DIVERGED' })
    }
    // The erasure also trims the journal.
    await redactSecret(cluster)
    await expectErased(cluster)
    await expect(cluster.log.bucket.flush()).rejects.toMatchObject({ code: 'GOETHE_DIVERGED' })
    expect(world.memory.names()).toEqual(objects)
  },
)

test('a cluster continues a bucket in which its copy has written nothing', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  await cluster.log.append('orders', 'Faust')
  await restart(cluster, keep)
  await restart(cluster)
  await cluster.expectShipped()
  await restart(cluster, goBack)
  await cluster.log.append('orders', 'Egmont')
  await cluster.expectShipped()
  expect(await textsOf(cluster.log)).toEqual(['Faust', 'Egmont'])
})

test('a cluster continues its bucket after a time without it', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  await cluster.expectShipped()
  cluster.hasBucket = false
  await restart(cluster)
  await redactSecret(cluster)
  await expectErased(cluster)
  // The journal no longer tells where the first epoch has ended, but the names do.
  const epochs = new EpochNames(cluster.stores.members.get('goethe-0')!.journalOf(0))
  await epochs.load()
  expect(epochs.all[0]!.endLsn).toBeLessThanOrEqual(epochs.all[1]!.afterLsn)
  cluster.hasBucket = true
  await restart(cluster)
  await cluster.expectShipped()
})

test('the members may drop entries that have nothing to ship, and the next leader needs no checkpoint', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  await cluster.log.append('orders', 'Faust')
  for (let count = 0; count < 2; count++) {
    await restart(cluster)
    await cluster.until(async () => {
      await cluster.log.bucket.flush()
      for (const member of cluster.stores.members.values()) {
        await member.replication.releaseJournal!()
        expect(member.journalOf(0).base()).toEqual(member.store.applied)
      }
    })
  }
  await cluster.expectShipped()
  expect(world.memory.names('checkpoints/')).toHaveLength(1)
})

test('a cluster that restores a redaction erases it without an append', async () => {
  await using world = await newWorld()
  const embedded = await world.open('embedded')
  await embedded.append('people', { tags: ['person:4'], payload: 'Gretchen'.repeat(1000) })
  await embedded.bucket.flush()
  await embedded.redact('*', { match: { tags: ['person:4'] }, reason: 'asked', keepTags: [] })
  await embedded.close()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  await expectErased(cluster)
  expect(cluster.log.status().pendingErasures).toBe(0)
})

test('a leader that begins in an outage reports the missing bytes, and erases when the outage is too long', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start({ ...named, bucketLimits: { holdMs: 5000 } })
  await cluster.log.bucket.flush()
  cluster.fault = () => 'refused'
  await redactSecret(cluster)
  await restart(cluster)
  expect(cluster.log.status().bucket!.behindBytes).toBeGreaterThan(8000)
  await expectErased(cluster)
  expect(cluster.log.status().bucket!.behindBytes).toBeGreaterThan(0)
  cluster.fault = () => undefined
  await cluster.until(() => cluster.log.bucket.flush())
  await cluster.expectShipped()
})

test('a leader without its followers refuses a copy of its cluster', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  await cluster.start(named)
  await cluster.log.bucket.flush()
  for (const name of cluster.stores.followers) await cluster.stores.close(name)
  const knock = (): string => world.memory.objects.get('knock')!.bytes.toString()
  const { writer } = JSON.parse(knock().slice(32)) as { writer: string }
  const from = `${writer.split('/')[0]}/1000/copy`
  await world.memory.connect().put('knock', seal({ id: 'asks', to: writer, from }).bytes)
  await cluster.until(() => expect(knock()).toContain('"answer":"staying"'))
})

test('followers with a bucket erase under a leader without one', async () => {
  await using world = await newWorld()
  await using cluster = new BucketCluster(world)
  cluster.hasBucket = false
  await cluster.start(named)
  cluster.hasBucket = true
  for (const name of cluster.stores.followers) {
    await cluster.stores.close(name)
    await cluster.stores.open(name)
    await cluster.stores.settled()
  }
  await redactSecret(cluster)
  await expectErased(cluster)
  expect(cluster.log.status().pendingErasures).toBe(0)
})
