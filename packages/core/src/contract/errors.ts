/** Identifies the kind of error. Messages may change between versions, codes do not. */
export type GoetheErrorCode = keyof typeof errorCodes

/**
 * Every error code, with its meaning and the remedy. A test compares docs/reference/errors.md with this
 * table.
 */
export const errorCodes = {
  GOETHE_ABORTED:
    'The AbortSignal of the call fired, and its reason is the cause; or the transaction of the call was rolled back.',
  GOETHE_ALREADY_COMMITTED:
    'The cursor is already at or after this event; to move it back, use seek().',
  GOETHE_CANCELLED: 'The server cancelled this call, for example because it is stopping; retry.',
  GOETHE_CLOSED: 'The log, cursor or consumer is closed; open it again.',
  GOETHE_CONFLICT:
    'The topic is not at the expected event; read the new events, decide again, and retry.',
  GOETHE_CORRUPT: 'Stored data is damaged; `goethe repair` saves all that is intact.',
  GOETHE_DEADLINE:
    'No answer came before the deadline, so the outcome is unknown; appends with a producer are safe to retry.',
  GOETHE_DELIVERY_EXPIRED:
    'The delivery timed out or its consumer closed; the event is redelivered.',
  GOETHE_DIVERGED:
    'The log lacks writes that its bucket or a backup has; choose which history to keep.',
  GOETHE_EVENT_NOT_FOUND:
    'The topic lacks an event that the call needs; the message says how to go on.',
  GOETHE_EVENT_TOO_LARGE:
    'The payload is larger than eventBytesMax; store it elsewhere and append a reference.',
  GOETHE_FENCED:
    'Another reader took over this cursor, or another writer took over the bucket of the log.',
  GOETHE_FORBIDDEN:
    'The caller lacks a required permission; ask the operator of the server for it.',
  GOETHE_FORMAT: 'The store has a format that this version does not support; upgrade Goethe.',
  GOETHE_IMPORT_INCOMPLETE: 'An import is incomplete; run importFrom() with the same export again.',
  GOETHE_INTERNAL: 'Goethe has a bug; the server logged the details.',
  GOETHE_INVALID_ARGUMENT: 'The request is invalid; correct the call.',
  GOETHE_INVALID_STORE: 'The store cannot contain an event log, or could not be opened.',
  GOETHE_LIMIT: 'The call exceeds a maximum or a rate limit; retry after the given delay.',
  GOETHE_LOCKED: 'The store is already open; use the open log, or close it first.',
  GOETHE_NOT_EMPTY: 'An export can only be imported into an empty log or continue its own import.',
  GOETHE_NOT_LEADER:
    'Another member is the leader; send writes and linearizable reads to the given address.',
  GOETHE_OPERATION: 'An operation of a cursor commit is invalid; correct it.',
  GOETHE_OUTCOME_UNKNOWN:
    'The leader changed or the connection was lost before the answer, so the outcome is unknown.',
  GOETHE_PRODUCER_SEQUENCE:
    'A producer skipped a sequence, used one again for other events, or repeated one whose result is no longer stored.',
  GOETHE_READ_FAILED: 'The store could not be read; the cause says why.',
  GOETHE_READ_ONLY: 'The log is temporarily read-only; the message says why.',
  GOETHE_TIME_IN_FUTURE: 'The time of an event is in the future; correct it.',
  GOETHE_TOPIC_NOT_FOUND: 'The topic does not exist; the first append creates it.',
  GOETHE_UNAUTHENTICATED: 'The call has no valid token or certificate; pass one.',
  GOETHE_UNAVAILABLE:
    'The server cannot be reached; the call had no effect, or it is safe to retry.',
  GOETHE_WRITE_FAILED:
    'A write to the store failed. Its events are not visible; to find out whether they were stored, ' +
    'close the log and open it again.',
} as const

// Two copies of this package in one process must still recognise each other's errors.
const brand = Symbol.for('@goethe/core/error')

/** Options of a GoetheError beside its message. */
export interface GoetheErrorOptions {
  /** The error that caused this one. */
  cause?: unknown
  /** Facts for programs, such as `lastId` of the topic for GOETHE_CONFLICT. */
  details?: GoetheErrorDetails
}

/** Facts that some codes carry so that programs need not read messages. */
export interface GoetheErrorDetails {
  topic?: string
  consumer?: string
  /** GOETHE_CORRUPT: no damaged event has a lower id. */
  firstId?: bigint
  /** GOETHE_CORRUPT: the sequence of the first damaged event. */
  firstSequence?: number
  /**
   * GOETHE_CONFLICT: the id of the topic's last event, or undefined when it has none. GOETHE_CORRUPT: no
   * damaged event has a higher id, so a read can continue after it.
   */
  lastId?: bigint | undefined
  /**
   * GOETHE_CONFLICT: the sequence of the topic's last event, 0 when it has none. GOETHE_CORRUPT: that of
   * the last damaged event.
   */
  lastSequence?: number
  /** GOETHE_CONFLICT: the key that was used for other content, unless `repeated` is set. Missing if a condition has failed. */
  idempotencyKey?: string
  /** GOETHE_CONFLICT of a COMMIT in PostgreSQL: true if the log has stored this append before, under its idempotency key. */
  repeated?: boolean
  /** GOETHE_EVENT_NOT_FOUND: true if a trim has overtaken a read. A new read gets the remaining events. */
  isOvertaken?: boolean
  /** GOETHE_PRODUCER_SEQUENCE: the sequence that would be accepted next. */
  expectedSequence?: number
  /** GOETHE_LIMIT, GOETHE_READ_ONLY, GOETHE_UNAVAILABLE: when to try again, in milliseconds. */
  retryDelayMs?: number
  /** GOETHE_NOT_LEADER: `host:port` of the member that leads, where it is known. */
  leader?: string
  /** GOETHE_NOT_LEADER: where the HTTP API of that member is, where it is known. */
  leaderUrl?: string
  /** GOETHE_LOCKED: true if another log writes to the bucket. Missing if the directory is in use. */
  isBucketTaken?: boolean
  /** The service that has failed or refused, where it is known. Clients do not get this. */
  service?: 'bucket' | 'postgres'
  /** GOETHE_INVALID_STORE: true if the bucket answers, but has no log at the prefix. */
  hasNoLog?: boolean
  /** GOETHE_UNAVAILABLE of a bucket: true if the message names the remedy. */
  hasAdvice?: boolean
  /** GOETHE_INVALID_ARGUMENT: true if a server must be upgraded before it knows the call or the option. */
  needsNewerServer?: boolean
  /** GOETHE_INVALID_ARGUMENT: the first faults of an event that does not match its schema. */
  issues?: readonly SchemaIssue[]
}

/** A fault that a schema has found in the data of an event. */
export interface SchemaIssue {
  readonly message: string
  /** The keys that lead from `data` to the wrong value, such as `['seats', 0]`. */
  readonly path: readonly (string | number)[]
}

/** The one error class of Goethe. Branch on `code`, never on `message`. */
export class GoetheError extends Error {
  /** 'AbortError' for GOETHE_ABORTED, which programs look for as with any other AbortSignal. */
  override readonly name: 'GoetheError' | 'AbortError'
  readonly code: GoetheErrorCode
  readonly details: GoetheErrorDetails

  constructor(code: GoetheErrorCode, message: string, options: GoetheErrorOptions = {}) {
    super(message, 'cause' in options ? { cause: options.cause } : undefined)
    this.name = code === 'GOETHE_ABORTED' ? 'AbortError' : 'GoetheError'
    this.code = code
    this.details = options.details ?? {}
  }

  /** @internal */
  readonly [brand] = true

  static override [Symbol.hasInstance](value: unknown): boolean {
    return typeof value === 'object' && value !== null && brand in value
  }
}

/** True for a GoetheError of any copy of this package; with `code`, only for that code. */
export function isGoetheError(value: unknown, code?: GoetheErrorCode): value is GoetheError {
  return value instanceof GoetheError && (code === undefined || value.code === code)
}

// A symbol for the same reason: a server must recognize the errors of another copy of this package.
const argumentBrand = Symbol.for('@goethe/core/argument-error')

/**
 * Reports a wrong argument: its value, and what would be valid. It has its own class because the
 * language throws a plain TypeError for defects of any program.
 */
export class ArgumentError extends TypeError {
  override readonly name = 'ArgumentError'
  /** The faults of an appended event that does not match its schema. Other errors lack this. */
  declare readonly issues?: readonly SchemaIssue[]

  constructor(
    message?: string,
    options?: { cause?: unknown; issues?: readonly SchemaIssue[] | undefined },
  ) {
    super(message, options)
    if (options?.issues !== undefined) this.issues = options.issues
  }

  /** @internal */
  readonly [argumentBrand] = true

  static override [Symbol.hasInstance](value: unknown): boolean {
    return typeof value === 'object' && value !== null && argumentBrand in value
  }
}

/** Creates the error that ends an operation when its AbortSignal fires. */
export function abortedError(signal: { readonly reason?: unknown }): GoetheError {
  return new GoetheError('GOETHE_ABORTED', 'The operation was aborted by its signal', {
    cause: signal.reason,
  })
}

export function closedError(): GoetheError {
  return new GoetheError('GOETHE_CLOSED', 'The log is closed; open it again')
}

export function topicNotFoundError(topic: string): GoetheError {
  const message = `There is no topic '${topic}'; check the name, or append its first event, which creates it`
  return new GoetheError('GOETHE_TOPIC_NOT_FOUND', message, { details: { topic } })
}

/** Creates the error for damaged data of a log, which also names the way out. */
export function damageError(problem: string, options?: GoetheErrorOptions): GoetheError {
  const advice = 'goethe repair'
  const message = problem.includes(advice)
    ? problem
    : `${problem}. \`${advice}\` saves all that is intact`
  return new GoetheError('GOETHE_CORRUPT', message, options)
}

/** Copies an error, because each caller needs an object with its own stack. */
export function copyOfError({ code, message, cause, details }: GoetheError): GoetheError {
  return new GoetheError(code, message, { cause, details })
}

/** Events of a topic that cannot be read. The sequences are exact, and the ids enclose theirs. */
export interface DamagedRange {
  readonly topic: string
  readonly firstSequence: number
  readonly lastSequence: number
  readonly firstId: bigint
  readonly lastId: bigint
}

/** Returns the damaged events that an error names, if it does. */
export function damagedRangeOf(error: unknown): DamagedRange | undefined {
  const isRange = isGoetheError(error, 'GOETHE_CORRUPT') && error.details.firstId !== undefined
  return isRange ? (error.details as DamagedRange) : undefined
}

/** Marks code that no input can reach: a switch that must stay exhaustive. */
export function unreachable(value: never): never {
  throw new Error(`Unreachable: ${String(value)}; please report this bug in Goethe`)
}

/** Throws if an invariant does not hold, which is a defect of Goethe itself. */
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition)
    throw new Error(`Broken invariant: ${invariant}; please report this bug in Goethe`)
}
