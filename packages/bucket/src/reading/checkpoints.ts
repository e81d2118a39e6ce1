import { type Checkpoint, getCheckpoint, getLink, getPart, type Link } from '../format/link.js'
import { names, numberIn } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import { unusable } from '../objects/object-store.js'
import { ahead } from './ahead.js'

/** The numbers of the checkpoints from `first` on, in ascending order. */
export async function checkpointNumbers(bucket: Bucket, first = 1): Promise<number[]> {
  const objects = await bucket.list('checkpoints/', names.checkpoint(first - 1))
  return objects.map(({ name }) => numberIn(name)).filter((number) => number >= first)
}

/** The newest checkpoint from the number `first` on that is not later than the time `at`. */
export async function newestCheckpoint(
  bucket: Bucket,
  first = 1,
  at = Infinity,
): Promise<Checkpoint | undefined> {
  for (const number of (await checkpointNumbers(bucket, first)).reverse()) {
    const checkpoint = await getCheckpoint(bucket, number)
    // A collection has deleted it, so there is a newer one.
    if (checkpoint === undefined) return newestCheckpoint(bucket, number + 1, at)
    if (checkpoint.link.time <= at) return checkpoint
  }
  return undefined
}

/** The earliest time to which the log can be restored, in UNIX milliseconds. */
export async function earliestTime(bucket: Bucket): Promise<number | undefined> {
  for (const number of await checkpointNumbers(bucket)) {
    const checkpoint = await getCheckpoint(bucket, number)
    if (checkpoint !== undefined) return checkpoint.link.time
  }
  const first = await getLink(bucket, 1)
  return first?.link.gap === 0 ? first.link.time : undefined
}

/** Yields the bodies of the parts, and checks their hashes. */
export function partsOf(bucket: Bucket, checkpoint: Checkpoint): AsyncGenerator<Buffer, void> {
  const bytes = checkpoint.bytes / checkpoint.parts.length
  return ahead(
    checkpoint.parts.map((_, index) => ({ bytes, run: () => getPart(bucket, checkpoint, index) })),
  )
}

/** The first link is a claim, so it stays for ever. Resolves with undefined only if the prefix is empty. */
export async function firstLink(bucket: Bucket): Promise<Link | undefined> {
  const first = await getLink(bucket, 1)
  if (first !== undefined) return first.link
  let other: { name: string } | undefined
  for await (const objects of bucket.pages('')) {
    // Consoles create an object without a name for a folder.
    other = objects.find(({ name }) => name !== '' && !name.startsWith('scratch/'))
    if (other !== undefined) break
  }
  if (other === undefined) return undefined
  const begun = await getLink(bucket, 1)
  if (begun !== undefined) return begun.link
  if (!Number.isNaN(numberIn(other.name))) throw bucket.damage(names.link(1), 'is missing')
  throw unusable(bucket.url, `it has other objects, such as ${other.name}; use an empty prefix`)
}
