/**
 * Finds the objects at which a restore can begin: the checkpoints, which are full copies of the log, and the first
 * link, which begins the chain of numbered uploads.
 */
import { isGoetheError } from '@goethe/core'
import {
  type Checkpoint,
  type Link,
  decodeLink,
  getCheckpoint,
  getLink,
  getPart,
} from '../format/link.js'
import { isScratch, names, numberIn } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import { type ListedObject, unusable } from '../objects/object-store.js'
import { ahead } from './ahead.js'

/** The checkpoints from the number `first` on, in ascending order. */
export async function listCheckpoints(bucket: Bucket, first = 1): Promise<ListedObject[]> {
  const objects = await bucket.list('checkpoints/', names.checkpoint(first - 1))
  return objects.filter(({ name }) => numberIn(name) >= first)
}

export async function checkpointNumbers(bucket: Bucket, first = 1): Promise<number[]> {
  return (await listCheckpoints(bucket, first)).map(({ name }) => numberIn(name))
}

/** The checkpoints from the number `first` on that are not damaged, in ascending order. */
export async function intactCheckpoints(bucket: Bucket, first = 1): Promise<Checkpoint[]> {
  const found: Checkpoint[] = []
  for (const number of await checkpointNumbers(bucket, first)) {
    const checkpoint = await getCheckpoint(bucket, number).catch(ifDamaged(null))
    // Garbage collection has deleted it, so there is a newer one.
    if (checkpoint === undefined) return intactCheckpoints(bucket, number + 1)
    if (checkpoint !== null) found.push(checkpoint)
  }
  return found
}

/** The earliest time to which the log can be restored, in UNIX milliseconds. */
export async function earliestTime(
  bucket: Bucket,
  known?: readonly number[],
): Promise<number | undefined> {
  for (const number of known ?? (await checkpointNumbers(bucket))) {
    const checkpoint = await getCheckpoint(bucket, number).catch(ifDamaged(undefined))
    if (checkpoint !== undefined) return checkpoint.link.time
  }
  const first = intactLink(bucket, 1, await bucket.get(names.link(1)))
  // A link with a gap has writes before it that the chain lacks, so a restore cannot begin there.
  return first?.gap === 0 ? first.time : undefined
}

/** Yields the bodies of the parts, and checks their hashes. */
export function partsOf(bucket: Bucket, checkpoint: Checkpoint): AsyncGenerator<Buffer, void> {
  const bytes = checkpoint.bytes / checkpoint.parts.length
  return ahead(
    checkpoint.parts.map((_, index) => ({ bytes, run: () => getPart(bucket, checkpoint, index) })),
  )
}

/**
 * The first link is a writer's claim, which is never deleted. If it is lost, the link of the oldest checkpoint stands
 * in for it. Resolves with undefined only if the prefix is empty.
 */
export async function firstLink(bucket: Bucket): Promise<Link | undefined> {
  const first = intactLink(bucket, 1, await bucket.get(names.link(1)))
  if (first !== undefined) return first
  let other: { name: string } | undefined
  for await (const objects of bucket.pages('')) {
    // Consoles create an object without a name for a folder.
    other = objects.find(({ name }) => name !== '' && name !== 'scratch/' && !isScratch(name))
    if (other !== undefined) break
  }
  if (other === undefined) return undefined
  const link = (await intactCheckpoints(bucket))[0]?.link ?? (await getLink(bucket, 1))?.link
  if (link !== undefined) return link
  // Only a log has numbered objects, or the object in which a new writer asks for the bucket (`knock`).
  if (!Number.isNaN(numberIn(other.name)) || other.name === names.knock)
    throw bucket.damage(names.link(1), 'is missing')
  throw unusable(bucket.url, `it has other objects, such as ${other.name}; use an empty prefix`)
}

/** Returns undefined for a missing or damaged link. */
export function intactLink(
  bucket: Bucket,
  number: number,
  bytes: Buffer | undefined,
): Link | undefined {
  try {
    return bytes && decodeLink(bucket, number, bytes).link
  } catch (error) {
    return ifDamaged(undefined)(error)
  }
}

/** Returns a handler that turns GOETHE_CORRUPT into a value. */
export function ifDamaged<Value>(value: Value): (error: unknown) => Value {
  return (error) => {
    if (isGoetheError(error, 'GOETHE_CORRUPT')) return value
    throw error
  }
}
