/**
 * Garbage collection: deletes the objects that no restore needs. Garbage stays garbage, so this is harmless even after
 * another writer has taken over.
 */
import { getCheckpoint } from '../format/link.js'
import { collectedFolders, names, numberIn } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import { listCheckpoints, partsOf } from '../reading/checkpoints.js'
import { deleteLeftovers } from './leftovers.js'

/**
 * Deletes all that precedes the checkpoint `base`, except claims, which are the uploads that fence earlier writers. It
 * first verifies that checkpoint. It deletes no object whose name a log would not give.
 */
export async function collect(bucket: Bucket, base: number): Promise<void> {
  const listed = (await listCheckpoints(bucket)).find(({ name }) => numberIn(name) === base)
  if (listed === undefined) throw bucket.damage(names.checkpoint(base), 'is missing')
  let verified: Promise<void> | undefined
  const begunAt = await deleteBefore(bucket, base, () => (verified ??= verify(bucket, base)))
  await deleteLeftovers(bucket, begunAt, listed.time)
}

/** Deletes what has arrived from a replaced writer after the collection up to `base`. */
export async function collectLate(bucket: Bucket, base: number): Promise<void> {
  if (base === 0) return
  await deleteBefore(bucket, base, async () => undefined)
  await deleteLeftovers(bucket, 0, 0)
}

/** Awaits `check` before each deletion. Resolves with the time of the first link. */
async function deleteBefore(
  bucket: Bucket,
  base: number,
  check: () => Promise<void>,
): Promise<number> {
  const claims = new Set([1, ...(await bucket.list('claims/')).map(({ name }) => numberIn(name))])
  let begunAt = 0
  for (const folder of collectedFolders) {
    for await (const objects of bucket.pages(folder)) {
      begunAt = objects.find(({ name }) => name === names.link(1))?.time ?? begunAt
      const garbage = objects
        .map(({ name }) => name)
        .filter(
          (name) => numberIn(name) < base && !(folder === 'chain/' && claims.has(numberIn(name))),
        )
      if (garbage.length > 0) await check()
      await bucket.delete(garbage)
      if (objects.some(({ name }) => numberIn(name) >= base)) break
    }
  }
  return begunAt
}

async function verify(bucket: Bucket, number: number): Promise<void> {
  const checkpoint = await getCheckpoint(bucket, number)
  if (checkpoint === undefined) throw bucket.damage(names.checkpoint(number), 'is missing')
  for await (const _ of partsOf(bucket, checkpoint));
}
