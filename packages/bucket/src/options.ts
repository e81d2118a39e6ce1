import { ArgumentError, type Clock } from '@goethe/core'
import { checkBoolean, checkOptions, describeValue } from '@goethe/core/internal/arguments'
import { durationOfText } from '@goethe/core/internal/text'
import { Bucket } from './objects/bucket.js'
import type { ObjectStore } from './objects/object-store.js'
import { type BucketAddress, addressOptions, objectsAt } from './objects/objects-at.js'

/** Where the bucket of a log is, and how the log uses it. */
export interface BucketOptions extends BucketAddress {
  /** Time between two uploads, or two polls of a replica; in milliseconds or as text. Default: '1s'. */
  interval?: number | string | undefined
  /** How far into the past the log can be restored. Default: '7d'. */
  history?: number | string | undefined
  /** Asks a running writer to stop. Default: false, so `openLog` rejects with GOETHE_LOCKED. */
  takeOver?: boolean | undefined
  /** @internal Stands in for the objects at `url`. */
  objects?: ObjectStore | undefined
  /** @internal */
  limits?: Partial<Limits> | undefined
}

/** Sizes and times that only tests change. */
const limits = {
  /** Bytes of the writes in one upload (a link), and of one piece (a part) of a checkpoint, before compression. */
  objectBytes: 8 * 1024 * 1024,
  /** Fewer bytes of links are not worth a checkpoint, which is a full copy of the log. */
  checkpointBytes: 64 * 1024 * 1024,
  /** So many small links are also copied into one object, a roll, which saves a restore requests. */
  rollLinks: 128,
  /** How often a writer looks for a knock, which is the request of a newcomer that wants to replace it. */
  knockMs: 2000,
  /** How long a newcomer waits for the response to its knock. */
  silenceMs: 10_000,
  /** How long a newcomer waits for a writer that answers, but has not shipped its last writes. */
  handoverMs: 10 * 60_000,
  /** How often a writer checks that the bucket has its new links. */
  auditMs: 60_000,
  /** How long a writer keeps its segments for a bucket that does not answer. */
  holdMs: 24 * 3_600_000,
  closeMs: 30_000,
}
export type Limits = typeof limits

export interface BucketSettings extends Limits {
  readonly bucket: Bucket
  readonly intervalMs: number
  readonly historyMs: number
  readonly takeOver: boolean
}

/** Throws ArgumentError. Sends no request. The caller ends `bucket`. */
export function bucketSettings(given: string | BucketOptions, clock: Clock): BucketSettings {
  const options = typeof given === 'string' ? { url: given } : given
  const known = [...addressOptions, 'interval', 'history', 'takeOver']
  checkOptions(
    options,
    options?.objects || options?.limits ? [...known, 'objects', 'limits'] : known,
  )
  return {
    ...limits,
    ...options.limits,
    intervalMs: durationMs('interval', options.interval ?? '1s'),
    historyMs: durationMs('history', options.history ?? '7d'),
    takeOver: checkBoolean('takeOver', options.takeOver),
    bucket: new Bucket(options.objects ?? objectsAt(options), clock),
  }
}

function durationMs(name: string, value: number | string): number {
  const parsed = typeof value === 'string' ? durationOfText(value) : { value }
  const ms = 'value' in parsed ? parsed.value : undefined
  if (typeof ms === 'number' && ms >= 1 && Number.isFinite(ms)) return ms
  throw new ArgumentError(
    `'${name}' must be a number of milliseconds, or a duration such as '5s'; got ${describeValue(value)}`,
  )
}
