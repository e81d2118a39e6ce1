/**
 * Looks at a bucket without a log. These functions only read from it.
 *
 * A *link* is a numbered upload under `chain/`, which has the hash of the one before. A *checkpoint* is a full copy in
 * parts, and a *roll* is a copy of consecutive small links in one object. A *collection* is the writer's deletion of
 * the objects that precede a checkpoint.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isGoetheError } from '@goethe/core'
import { openLog } from '@goethe/store'
import { type Link, decodeRoll, getCheckpoint, getLink } from './format/link.js'
import { collectedFolders, names, numberIn } from './format/names.js'
import type { Bucket } from './objects/bucket.js'
import { noLog } from './objects/object-store.js'
import type { BucketOptions } from './options.js'
import { ahead } from './reading/ahead.js'
import { checkpointNumbers, earliestTime, firstLink, partsOf } from './reading/checkpoints.js'
import { type RestoreOptions, type RestoreResult, restoreLog } from './restore.js'
import { type BucketCallOptions, withBucket } from './with-bucket.js'
import { bucketError } from './objects/bucket-error.js'

export interface BucketDescription {
  url: string
  logId: string | undefined
  /** Undefined until the bucket has a complete copy. */
  restorableFrom: Date | undefined
  lastWrite: Date
  /** False while a writer runs, and after one has ended without closing. */
  isReleased: boolean
  /** True if the log has writes that the bucket lacks until a checkpoint is complete. */
  endsAtGap: boolean
  checkpoints: number
  objects: number
  bytes: number
}

/**
 * Resolves with a sentence for each setting of the bucket that harms a log: object locks, rules that expire or
 * archive objects, and versioning that may keep erased events. Rejects if the bucket cannot be listed.
 */
export function bucketWarnings(
  place: string | BucketOptions,
  call: BucketCallOptions = {},
): Promise<string[]> {
  return withBucket(place, call, async (bucket) => {
    await bucket.page('scratch/')
    return [...(await versionWarnings(bucket)), ...(await bucket.warnings())]
  })
}

/** A collection deletes the lowest numbers, so the first page of a folder shows whether it has left versions. */
async function versionWarnings({ url, versions }: Bucket): Promise<string[]> {
  if (versions === undefined) return []
  const hasVersioning = await versions.hasVersioning()
  if (hasVersioning === false) return []
  for (const folder of collectedFolders) {
    const page = await versions.list(folder)
    if (page === undefined) {
      const sentence = `The bucket ${url} has versioning and refuses to list versions, so old ones may keep erased events`
      return hasVersioning ? [sentence] : []
    }
    if (page.versions.some(({ name, kind }) => kind === 'old' && numberIn(name) > 0))
      return [`The bucket ${url} has old versions of deleted objects, which may keep erased events`]
  }
  return []
}

/** Lists all objects of the log. */
export function describeBucket(
  place: string | BucketOptions,
  call: BucketCallOptions = {},
): Promise<BucketDescription> {
  return withBucket(place, call, async (bucket) => {
    if ((await firstLink(bucket)) === undefined) throw noLog(bucket.url)
    const counts = { objects: 0, bytes: 0 }
    let last = 1
    for await (const objects of bucket.pages('')) {
      for (const { name, bytes } of objects) {
        counts.objects++
        counts.bytes += bytes
        if (name.startsWith('chain/')) last = numberIn(name) || last
      }
    }
    const link = await existingLink(bucket, last)
    const checkpoints = await checkpointNumbers(bucket)
    const earliest = await earliestTime(bucket)
    return {
      url: bucket.url,
      logId: link.log,
      restorableFrom: earliest === undefined ? undefined : new Date(earliest),
      lastWrite: new Date(link.time),
      isReleased: link.kind === 'released',
      // `gap` is the last link before which writes are missing, or 0. A checkpoint has the number of its link.
      endsAtGap: link.gap > (checkpoints.at(-1) ?? 0),
      checkpoints: checkpoints.length,
      ...counts,
    }
  })
}

export interface CheckOptions extends Pick<RestoreOptions, 'onProgress' | 'signal' | 'clock'> {
  /** Where the check creates its temporary directory. Default: the system's temporary directory. */
  within?: string | undefined
}

/**
 * Restores the log into a temporary directory and verifies it. Then checks the hash of every object that a restore
 * to an earlier time needs. Rejects with GOETHE_CORRUPT at the first damage.
 */
export async function checkBucket(
  place: string | BucketOptions,
  { within = tmpdir(), onProgress, ...call }: CheckOptions = {},
): Promise<RestoreResult> {
  const directory = await mkdtemp(join(within, 'goethe-check-'))
  try {
    const result = await restoreLog(place, directory, { independent: true, onProgress, ...call })
    await withBucket(place, call, async (bucket) => {
      const log = await openLog(directory, { readOnly: true })
      try {
        for await (const step of log.verify({ signal: call.signal })) {
          if (step.type !== 'problem') continue
          throw bucketError(
            'GOETHE_CORRUPT',
            `The log in the bucket ${bucket.url} is damaged: ${step.message}`,
          )
        }
      } finally {
        await log.close()
      }
      await checkHistory(bucket)
    })
    return result
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

async function checkHistory(bucket: Bucket): Promise<void> {
  const numbers = await checkpointNumbers(bucket)
  try {
    for (const number of numbers) {
      const checkpoint = await getCheckpoint(bucket, number)
      if (checkpoint === undefined) throw bucket.damage(names.checkpoint(number), 'is missing')
      for await (const _ of partsOf(bucket, checkpoint));
    }
    await checkLinks(bucket, numbers[0] ?? 1)
    for (const { name } of await bucket.list('rolls/')) {
      const bytes = await bucket.get(name)
      if (bytes !== undefined) decodeRoll(bucket, name, bytes)
    }
  } catch (error) {
    // If the oldest checkpoint has changed, a collection may have deleted the object, so the check begins again.
    const isCollected =
      isGoetheError(error, 'GOETHE_CORRUPT') && (await checkpointNumbers(bucket))[0] !== numbers[0]
    if (!isCollected) throw error
    await checkHistory(bucket)
  }
}

async function checkLinks(bucket: Bucket, first: number): Promise<void> {
  let before = await existingLink(bucket, first)
  for await (const objects of bucket.pages('chain/', names.link(first))) {
    const downloads = objects
      .filter(({ name }) => numberIn(name) > 0)
      .map(({ name, bytes }) => ({ bytes, run: () => existingLink(bucket, numberIn(name)) }))
    for await (const link of ahead(downloads)) {
      // The listing may lack a link that was created meanwhile.
      while (before.number + 1 < link.number) before = await existingLink(bucket, before.number + 1)
      if (link.previous !== before.hash)
        throw bucket.damage(names.link(link.number), 'does not follow the link before it')
      before = link
    }
  }
}

async function existingLink(bucket: Bucket, number: number): Promise<Link> {
  const loaded = await getLink(bucket, number)
  if (loaded === undefined) throw bucket.damage(names.link(number), 'is missing')
  return loaded.link
}
