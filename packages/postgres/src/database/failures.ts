/**
 * Classifies the errors of PostgreSQL, of poolers and of the driver, and turns them into those of the log. A refusal is an
 * error that another attempt cannot fix, and the table below lists them by SQLSTATE. Any other error counts as temporary,
 * so retries.ts repeats the call until its deadline. The SQLSTATEs that begin with GT are raised by the log's own SQL.
 */
import { GoetheError, type GoetheErrorCode, isGoetheError } from '@goethe/core/internal/basics'

/** How long a caller should wait before it tries a call again that the log has given up. */
const retryDelayMs = 1000

const service = 'postgres'

/**
 * Errors that another attempt cannot fix, by the start of their SQLSTATE. All others may pass: poolers and managed
 * services have codes of their own, and each version of PostgreSQL adds some.
 */
const refusals: readonly [start: string, code: GoetheErrorCode, advice: string][] = [
  ['28', 'GOETHE_UNAUTHENTICATED', 'Check the user and the password'],
  ['42501', 'GOETHE_FORBIDDEN', 'Grant the privileges that docs/4-deploy/production.md lists'],
  ['25006', 'GOETHE_READ_ONLY', 'The database is a replica or read-only; connect to the primary'],
  ['53100', 'GOETHE_READ_ONLY', "The database's disk is full; make room, and try again"],
  ['3D000', 'GOETHE_INVALID_STORE', 'Create the database, or correct its name'],
  ['3F000', 'GOETHE_INVALID_STORE', "The log's schema is gone; open the log again"],
  ['42P01', 'GOETHE_INVALID_STORE', "The log's schema is incomplete; restore it"],
  ['42883', 'GOETHE_INVALID_STORE', "The log's schema is incomplete; restore it"],
  [
    '23502',
    'GOETHE_INVALID_STORE',
    "If the log's tables were emptied, run `goethe postgres schema --apply` to add their first rows",
  ],
  ['2D000', 'GOETHE_INVALID_STORE', 'The pool gave the log a connection with an open transaction'],
  ['25P02', 'GOETHE_INVALID_STORE', 'The pool gave the log a connection with an open transaction'],
  ['GT002', 'GOETHE_INVALID_ARGUMENT', 'Use that level, or schedule the event with delayMs: 0'],
  ['GT004', 'GOETHE_INVALID_ARGUMENT', "Pass within() an open transaction in the log's database"],
  ['GT005', 'GOETHE_LIMIT', 'Put several events into one call, or use several transactions'],
  ['GT006', 'GOETHE_CONFLICT', 'Keep its hold, and give your consumer another name'],
  [
    'GT007',
    'GOETHE_CONFLICT',
    'If it is your own, pass inheritProgress: true. Otherwise, give your consumer another name',
  ],
  ['GT010', 'GOETHE_IMPORT_INCOMPLETE', 'Wait for its end, or import the same export again'],
  ['GT011', 'GOETHE_NOT_EMPTY', 'Run one import at a time'],
  ['GT012', 'GOETHE_CORRUPT', 'Use a complete, intact backup'],
  ['GT020', 'GOETHE_FORMAT', 'Upgrade Goethe'],
  ['GT021', 'GOETHE_INVALID_STORE', 'Restore all tables of the schema, or empty all of them'],
  [
    'GT023',
    'GOETHE_INVALID_STORE',
    'A new schema has a few rows. Truncate all its tables, and load the dump again',
  ],
  ['GT024', 'GOETHE_INVALID_STORE', 'Check the address and the schema, and open the log again'],
  ['GT022', 'GOETHE_UNAVAILABLE', 'Nothing has changed; run the upgrade again later'],
  ['22', 'GOETHE_INTERNAL', 'Please report this bug in Goethe'],
  ['54', 'GOETHE_LIMIT', 'Send less in one call'],
  ['XX001', 'GOETHE_CORRUPT', 'The database is damaged; restore it from a backup'],
  ['XX002', 'GOETHE_CORRUPT', 'An index of the database is damaged; rebuild it with REINDEX'],
]

/** The messages with which the driver and pgbouncer refuse a login. They have no SQLSTATE of their own. */
const loginMessages = /SASL|password|no such user|authentication failed/i

/** A publication refuses changes of a table whose replica identity it cannot send. Other errors share the SQLSTATEs. */
const publicationMessages = /replica identity|^cannot (update|delete from) table/i

/** RDS Proxy reports this overload as a failed login. */
const overloadMessages = /too many competing requests/i

/** Errors of TLS and of the address. The driver and poolers have no SQLSTATE of their own for them. */
const settingMessages =
  /certificate|does not support SSL|no such database|Invalid URL|unsupported startup parameter|Feature not supported/i

/** The SQLSTATE of an error from PostgreSQL. Errors of Node.js have a code too, such as EPIPE, but no severity. */
export function sqlStateOf(error: unknown): string | undefined {
  const { code, severity } = (error ?? {}) as { code?: unknown; severity?: unknown }
  // The errors of Prisma 8 have both properties too, but a SQLSTATE has five characters.
  return typeof code === 'string' && code.length === 5 && severity !== undefined ? code : undefined
}

/**
 * True if the error has stopped the whole server, as a full disk under the write-ahead log does. Its recovery may
 * keep a commit of the call. A server can translate the severity, but not the name of its source file.
 */
export function isPanic(error: unknown): boolean {
  const { severity, file } = (error ?? {}) as { severity?: unknown; file?: unknown }
  return severity === 'PANIC' || (sqlStateOf(error) === '53100' && file === 'xlog.c')
}

/** True if a standby, or a server that is read-only for another reason, has refused a write. */
export function isReadOnly(error: unknown): boolean {
  return sqlStateOf(error) === '25006'
}

/** True if a replica has ended a read-only transaction, because it had to apply changes of the primary. */
export function isRecoveryConflict(error: unknown): boolean {
  return sqlStateOf(error) === '40001' || messageOf(error).includes('conflict with recovery')
}

/** True if admission.sql has refused a change, because the schema has another log now. */
export function isOtherLog(error: unknown): boolean {
  return sqlStateOf(error) === 'GT024'
}

/** True if the server, the database or the role has reached its limit of connections. */
export function isDatabaseFull(error: unknown): boolean {
  return sqlStateOf(error) === '53300'
}

/** As `isDatabaseFull`, but also for the limit of pgbouncer. */
export function isOutOfConnections(error: unknown): boolean {
  return isDatabaseFull(error) || messageOf(error).includes('no more connections allowed')
}

/** True if the server or a proxy has not accepted the credentials, the rights or the TLS settings of a new connection. */
export function isLoginFailure(error: unknown): boolean {
  const message = messageOf(error)
  const state = sqlStateOf(error)
  return (
    state?.startsWith('28') ||
    state === '42501' ||
    loginMessages.test(message) ||
    settingMessages.test(message)
  )
}

/**
 * False if the statement may still be running: the error is the driver's, or may be that of a pooler. Those have the
 * class 08, a connection exception, or XX000, an internal error.
 */
export function endsStatement(error: unknown): boolean {
  const state = sqlStateOf(error)
  return state !== undefined && !state.startsWith('08') && state !== 'XX000'
}

/**
 * The error for a failure that another attempt cannot fix; undefined if it may pass. The call had no effect. `wasSent`
 * is false if the failure came before the statement went out, as in a login.
 */
export function refusalOf(error: unknown, wasSent: boolean): GoetheError | undefined {
  if (isGoetheError(error)) return error
  const state = sqlStateOf(error)
  const message = messageOf(error)
  if (!wasSent && overloadMessages.test(message)) return undefined
  const refusal = refusals.find(([start]) => state?.startsWith(start))
  if (refusal !== undefined) return refused(refusal[1], message, refusal[2], error)
  if ((state === '42P10' || state === '55000') && publicationMessages.test(message)) {
    const advice =
      "Give the log's tables their default replica identity, and publish all their columns"
    return refused('GOETHE_INVALID_STORE', message, advice, error)
  }
  if (wasSent && lacksFeature(error)) {
    const advice = 'The log needs plain PostgreSQL, with all its tables on one server'
    return refused('GOETHE_INVALID_STORE', message, advice, error)
  }
  if (!wasSent && message.includes('after calling end on the pool')) {
    return new GoetheError(
      'GOETHE_CLOSED',
      'The pool of the log has ended; close the log before its pool',
    )
  }
  if (!wasSent && loginMessages.test(message)) {
    return refused('GOETHE_UNAUTHENTICATED', message, 'Check the user and the password', error)
  }
  if (!wasSent && settingMessages.test(message)) {
    // The error of an invalid URL would show the URL with its password.
    return refused('GOETHE_INVALID_STORE', message, 'Check the address and its TLS settings')
  }
  return undefined
}

/** The error for a call that has not succeeded until its deadline. */
export function lateError(
  cause: unknown,
  deadlineMs: number,
  mayHaveHappened: boolean,
): GoetheError {
  const problem = `PostgreSQL did not complete a call within ${deadlineMs} ms: ${messageOf(cause)}`
  if (!mayHaveHappened) {
    return new GoetheError('GOETHE_UNAVAILABLE', problem, {
      cause,
      details: { service, retryDelayMs },
    })
  }
  return unknownOutcome(problem, cause)
}

/**
 * True if each later attempt would get this refusal too: the pool has ended, the schema is gone, or it has another log
 * or needs a newer release.
 */
export function isLasting({ code, cause }: GoetheError): boolean {
  return code === 'GOETHE_CLOSED' || ['3F000', 'GT020', 'GT024'].includes(sqlStateOf(cause) ?? '')
}

/** The error for a write of which an attempt has failed without telling whether it had an effect. */
export function unknownOutcome(problem: string, cause: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_OUTCOME_UNKNOWN',
    `${problem}. The call may have taken effect; an append with an idempotency key is safe to repeat`,
    { cause, details: { service } },
  )
}

/** The error for a pool whose connections do not behave as those of `pg` do. */
export function foreignDriver(): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_STORE',
    "The pool does not pass statements and rows as a Pool of 'pg' does. Open the log with such a pool, or with an " +
      'address; within() also accepts the transactions of other drivers, such as postgres.js',
  )
}

/** The error for a single attempt that got no answer. */
export function unreachableError(cause: unknown): GoetheError {
  const message = `PostgreSQL is unreachable: ${messageOf(cause)}`
  return new GoetheError('GOETHE_UNAVAILABLE', message, {
    cause,
    details: { service, retryDelayMs },
  })
}

/**
 * True if the server does not support a statement. Two errors with the same SQLSTATE pass: a cached plan that an upgrade
 * has outdated, and SERIALIZABLE on a standby that is about to be promoted. A server translates only the message.
 */
function lacksFeature(error: unknown): boolean {
  if (sqlStateOf(error) !== '0A000') return false
  const { routine = '' } = error as { routine?: string }
  return (
    !/cached plan must not change result type|in a hot standby/.test(messageOf(error)) &&
    !/^(RevalidateCachedQuery|GetSerializableTransactionSnapshot)$/.test(routine)
  )
}

function refused(
  code: GoetheErrorCode,
  problem: string,
  advice: string,
  cause?: unknown,
): GoetheError {
  return new GoetheError(code, `PostgreSQL refused the call: ${problem}. ${advice}`, {
    details: { service },
    ...(cause ? { cause } : {}),
  })
}

/** A host with several addresses fails with one error for each, and without a message. */
export function messageOf(error: unknown): string {
  // Under Jest, the AggregateError of a socket belongs to another realm.
  const { errors } = Object(error) as Partial<AggregateError>
  if (Array.isArray(errors)) return errors.map(messageOf).join('; ')
  // Prisma keeps the error of PostgreSQL as a plain object.
  const { message } = (error ?? {}) as { message?: unknown }
  return typeof message === 'string' ? message : String(error)
}
