import type { BucketStatus, Durability, GoetheErrorCode } from '@goethe/core'
import { durabilityFromMessage, type messages } from '@goethe/protocol'

/** Status of a server and its log. */
export interface ServerStatus {
  /** Identifies the log; it never changes. */
  logId: string
  /** The version of the server. */
  version: string
  /** The last id of the log; 0n for an empty one. */
  lastId: bigint
  durability: Durability
  indexIntervalMs: number
  writable: boolean
  /** Why the log is not writable, as a sentence; empty if it is writable. */
  reason: string
  /** The server's clock, UNIX nanoseconds. */
  now: bigint
  /** Largest payload, in bytes. */
  eventBytesMax: number
  /** Largest message, in bytes. */
  messageBytesMax: number
  /** Number of redaction and deletion batches whose old bytes may still be in the files of this server. */
  pendingErasures: number
  /**
   * Only a log with a bucket has this. `warnings` name settings of the bucket that harm the log. Only callers
   * with `admin` on `*` get `warnings`, `url` and the details of `error`.
   */
  bucket?: BucketStatus & { warnings: string[] }
  /** Only a log in PostgreSQL has this: what the server has found at the last check of its database. */
  postgres?: {
    /** If false, the other fields have the last known values. */
    isReachable: boolean
    /** Has no password. Empty without the right `admin` on `*`, like the next two. */
    address: string
    schema: string
    /** The version of PostgreSQL. */
    serverVersion: string
    schemaVersion: number
    /** How long one statement took. */
    roundTripMs: number
    /** The setting of PostgreSQL. For its own commits, the log raises 'off' to 'on'. */
    synchronousCommit: string
    /** True if `synchronous_standby_names` is set. */
    hasSynchronousStandbys: boolean
    /** How many connections wait for the lock that each append takes. */
    lockWaiters: number
    /** How long the first of them has been waiting. */
    lockWaitMs: number
  }
}

export function statusFromMessage(message: messages.StatusResponse): ServerStatus {
  const { logId, version, lastId, durability, indexIntervalMs, writable, reason, now } = message
  return {
    logId,
    version,
    lastId,
    durability: durabilityFromMessage(durability),
    indexIntervalMs: Number(indexIntervalMs),
    writable,
    reason,
    now,
    eventBytesMax: Number(message.eventBytesMax),
    messageBytesMax: Number(message.messageBytesMax),
    pendingErasures: Number(message.pendingErasures),
    ...(message.bucket && { bucket: bucketFromMessage(message.bucket) }),
    ...(message.postgres && { postgres: postgresFromMessage(message.postgres) }),
  }
}

function postgresFromMessage(
  message: messages.PostgresStatus,
): NonNullable<ServerStatus['postgres']> {
  const { $typeName: _name, $unknown: _unknown, ...fields } = message
  return fields
}

function bucketFromMessage(message: messages.BucketStatus): NonNullable<ServerStatus['bucket']> {
  const { url, role, acknowledges, restorableFrom, errorCode, errorMessage, warnings } = message
  return {
    url,
    role: role as BucketStatus['role'],
    acknowledges,
    behindMs: Number(message.behindMs),
    behindBytes: Number(message.behindBytes),
    restorableFrom:
      restorableFrom === undefined ? undefined : new Date(Number(restorableFrom / 1_000_000n)),
    error:
      errorCode === '' ? undefined : { code: errorCode as GoetheErrorCode, message: errorMessage },
    warnings,
  }
}
