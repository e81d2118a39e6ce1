/** What a log needs from the storage behind a bucket, which is S3 or a directory, and the errors that both share. */
import type { GoetheError, GoetheErrorDetails } from '@goethe/core'
import { bucketError } from './bucket-error.js'

/** An object in a listing. Times are UNIX milliseconds of the bucket's clock. */
export interface ListedObject {
  readonly name: string
  readonly bytes: number
  readonly time: number
}

export interface Listing {
  /** In the order of their names. */
  readonly objects: readonly ListedObject[]
  readonly hasMore: boolean
  /** The time of the bucket's clock. */
  readonly now: number
}

/** One version of an object. */
export interface ListedVersion {
  readonly name: string
  readonly id: string
  /** A delete marker has no content. It hides the earlier versions of its object. */
  readonly kind: 'current' | 'old' | 'marker'
}

export interface VersionListing {
  /** In the order of their names. The versions of the last object may continue on the next page. */
  readonly versions: readonly ListedVersion[]
  /** Asks for the next page, if there is one. */
  readonly next: string | undefined
}

/** The versions that a bucket with versioning keeps of deleted objects. */
export interface VersionStore {
  /** Resolves with true if versioning is enabled or suspended, and with undefined if the bucket does not tell. */
  hasVersioning(): Promise<boolean | undefined>
  /** Resolves with undefined if the bucket refuses to list versions. */
  list(folder: string, next?: string): Promise<VersionListing | undefined>
  /** Resolves with false if the bucket refuses. */
  delete(version: ListedVersion): Promise<boolean>
}

/**
 * The objects below one prefix. Each call is one attempt. It rejects with GOETHE_UNAVAILABLE if another attempt
 * may succeed; a write may then have happened, or may still happen. A `signal` tells that nobody
 * waits for the answer any more.
 */
export interface ObjectStore {
  /** Names the place in errors. It has no credentials. */
  readonly url: string
  /** True if listings have the time of this machine. */
  readonly lacksClock?: boolean
  /** Absent if a deletion never leaves a version behind. */
  readonly versions?: VersionStore
  /** The store calls this when it goes on in another place, such as a copy of its directory. */
  onReplaced?: () => void
  /** Resolves with undefined only if the bucket exists, and says that the object does not. */
  get(name: string, signal?: AbortSignal): Promise<Buffer | undefined>
  /** Resolves with false if the object exists. */
  create(name: string, bytes: Uint8Array): Promise<boolean>
  put(name: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void>
  delete(name: string): Promise<void>
  /** One page of the objects in a folder, such as `chain/`, whose names follow `after`. */
  list(folder: string, after?: string): Promise<Listing>
  /** A sentence for each setting of the bucket that harms a log, or that cannot be read. */
  warnings?(): Promise<string[]>
  /** Ends the requests in progress. */
  close?(): void
}

export const pageObjectsMax = 1000
const goneErrors = new WeakSet<GoetheError>()

/** `hasAdvice` says that the reason names its remedy. */
export function unavailable(url: string, reason: string, { hasAdvice = false } = {}): GoetheError {
  return bucketError('GOETHE_UNAVAILABLE', `The bucket ${url} is unavailable: ${reason}`, {
    details: { hasAdvice },
  })
}

/** The whole bucket or directory is missing. It may come back, like a mount, but nothing proves that it will. */
export function placeGone(url: string, reason: string): GoetheError {
  const error = unavailable(url, reason, { hasAdvice: true })
  goneErrors.add(error)
  return error
}

export function isPlaceGone(error: GoetheError): boolean {
  return goneErrors.has(error)
}

export function unusable(
  url: string,
  reason: string,
  details: GoetheErrorDetails = {},
): GoetheError {
  return bucketError('GOETHE_INVALID_STORE', `The bucket ${url} cannot be used: ${reason}`, {
    details,
  })
}

export function noLog(url: string): GoetheError {
  return unusable(url, 'it has no log', { hasNoLog: true })
}
