/** Deletes the scratch objects that stopped writers have left. In a directory, these may have events. */
import { beginsSealed } from '../format/link.js'
import { isScratch } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'

/** No upload to a directory takes longer. */
const uploadMsMax = 60_000
/** A larger file is foreign, and may not fit into memory. */
const objectBytesMax = 2 ** 30

/**
 * `begunAt` is the time of the first link, and objects before `endedAt` are no longer in use. A copy of a bucket has
 * other times, so the content also tells whether a log has written an object.
 */
export async function deleteLeftovers(
  bucket: Bucket,
  begunAt: number,
  endedAt: number,
): Promise<void> {
  const leftovers: string[] = []
  for (const { name, time, bytes } of await bucket.list('scratch/')) {
    const mayBeInUse = time >= endedAt && Math.abs(bucket.now() - time) <= uploadMsMax
    if (!isScratch(name) || mayBeInUse || bytes > objectBytesMax) continue
    if ((time >= begunAt && time < endedAt) || beginsSealed(await bucket.get(name)))
      leftovers.push(name)
  }
  await bucket.delete(leftovers)
}
