/**
 * In a bucket with versioning, a deletion only hides an object behind a delete marker. This deletes the hidden versions
 * of collected objects. It leaves those of later objects, with which an operator can undo a deletion by mistake.
 */
import type { GoetheError } from '@goethe/core'
import { collectedFolders, isScratch, numberIn } from '../format/names.js'
import { bucketError } from '../objects/bucket-error.js'
import { type Bucket, deletionsMax } from '../objects/bucket.js'
import type { ListedVersion, VersionStore } from '../objects/object-store.js'

/**
 * Deletes the old versions of all that precedes the checkpoint `base`, and stops soon after `countMax` of them.
 * Resolves with an error if the bucket refuses.
 */
export async function deleteOldVersions(
  { url, versions: store }: Bucket,
  base: number,
  countMax = Infinity,
): Promise<GoetheError | undefined> {
  if (store === undefined) return undefined
  const hasVersioning = await store.hasVersioning()
  if (hasVersioning === false) return undefined
  const isGarbage = ({ name, kind }: ListedVersion): boolean =>
    kind !== 'current' && (numberIn(name) < base || isScratch(name))
  let count = 0
  for (const folder of [...collectedFolders, 'scratch/']) {
    let next: string | undefined
    let held: ListedVersion[] = []
    do {
      const page = await store.list(folder, next)
      // Without any sign of versioning, this is a plain bucket whose credentials have the usual permissions.
      if (page === undefined) return hasVersioning ? unlisted(url) : undefined
      const listed = [...held, ...page.versions]
      next = listed.some(({ name }) => numberIn(name) >= base) ? undefined : page.next
      // The last object waits for the next page, which starts at one of its versions and may have more of them.
      const unfinished = next === undefined ? undefined : listed.at(-1)?.name
      held = listed.filter(({ name }) => name === unfinished)
      const garbage = listed.filter((one) => one.name !== unfinished && isGarbage(one))
      const kept = await deleteAll(store, garbage)
      if (kept !== undefined) return undeleted(url, kept)
      count += garbage.length
      if (count >= countMax) return undefined
    } while (next !== undefined)
  }
  return undefined
}

/** Resolves with the first version that the bucket refuses to delete. */
async function deleteAll(
  store: VersionStore,
  versions: readonly ListedVersion[],
): Promise<ListedVersion | undefined> {
  // Markers go last, because an old version without its marker would become the object again.
  for (const kind of ['old', 'marker']) {
    const all = versions.filter((version) => version.kind === kind)
    for (let at = 0; at < all.length; at += deletionsMax) {
      const some = all.slice(at, at + deletionsMax)
      const results = await Promise.all(some.map((version) => store.delete(version)))
      if (results.includes(false)) return some[results.indexOf(false)]
    }
  }
  return undefined
}

function unlisted(url: string): GoetheError {
  return bucketError(
    'GOETHE_FORBIDDEN',
    `The bucket ${url} has versioning and refuses to list versions, so erased events may remain in old ` +
      'versions of deleted objects. Allow s3:ListBucketVersions and s3:DeleteObjectVersion, and then purge the bucket',
  )
}

function undeleted(url: string, { name }: ListedVersion): GoetheError {
  return bucketError(
    'GOETHE_FORBIDDEN',
    `The bucket ${url} refuses to delete a version of ${name}, so erased events may remain in old versions of ` +
      'deleted objects. Allow s3:DeleteObjectVersion, remove any object locks, and then purge the bucket',
  )
}
