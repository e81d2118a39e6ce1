/**
 * Turns the errors that transactions.sql raises in the application's transaction into those of the log. The application
 * gets them from its own driver or ORM, often wrapped, and perhaps long after the call that has caused them. So the error
 * itself carries all that is needed to explain it.
 *
 * A part is what one append adds to one topic, with its conditions. An `appendAll` has several parts.
 */
import type { Receipt } from '@goethe/core/internal/api'
import { type AppendPart, givenTimesOf } from '@goethe/core/internal/append'
import { GoetheError, isGoetheError } from '@goethe/core/internal/basics'
import { type Outcome, resultOf } from '../append/outcomes.js'
import { refusalOf, sqlStateOf } from '../database/failures.js'

/** The properties in which libraries keep the error of their driver. */
const wrappers = ['cause', 'meta', 'driverAdapterError', 'driverError', 'original']
const wrappersMax = 8

/**
 * The SQLSTATEs of a statement before COMMIT that the log can explain: its own, a missing privilege, a read-only
 * database and a full disk. The application's library handles the others, such as a deadlock.
 */
const explained = /^(GT...|42501|25006|53100)$/

/**
 * The SQLSTATEs with which the log refuses a COMMIT for another reason than a condition: a limit, an incomplete import,
 * a newer schema, and a partial restore. A condition raises GT001.
 */
const refusesCommit = /^GT0(05|10|20|21)$/

/**
 * Explains why a COMMIT has failed. If the log has refused an append of the transaction, this returns the error
 * with which `log.append` would have rejected, such as GOETHE_CONFLICT. If the log has the same append under its
 * idempotency key, that error has `details.repeated`. It also finds a refusal inside the error of an ORM. It returns any
 * other error as it is.
 *
 * @example
 * await client.query('commit').catch((error) => { throw errorOfCommit(error) })
 */
export function errorOfCommit(error: unknown): unknown {
  const raised = raisedIn(error)
  if (raised !== undefined && refusesCommit.test(raised.code)) return refusalOf(raised, true)
  if (raised?.code !== 'GT001' || raised.detail === undefined) return error
  const { outcome, terms } = JSON.parse(raised.detail) as Refusal
  const parts = partsOf(terms)
  const result = resultOf(parts, outcome, 'fsync')
  const { code, message, details } = Array.isArray(result)
    ? repetition(parts[0]!, result, outcome.ownId)
    : result
  return new GoetheError(code, message, { details, cause: error })
}

/** The error for a statement that has failed before COMMIT. */
export function errorOfStaging(error: unknown): unknown {
  const raised = raisedIn(error)
  if (raised === undefined) return error
  if (explained.test(raised.code)) return refusalOf(raised, true) ?? errorOfCommit(error)
  // This SQLSTATE says that the schema does not exist.
  if (raised.code !== '3F000') return error
  const message = "The database of the transaction does not have the log's schema"
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message, { cause: raised })
}

/**
 * What `resultOf` needs to explain a refusal. It travels with the request and comes back in the error, so the process
 * keeps nothing. PostgreSQL logs errors, so it has no content of an event.
 */
export function termsOf(parts: readonly AppendPart[]): string {
  const terms = parts.map((part) => {
    const { topic, expect, unless, producer, key, idempotency } = part
    return {
      topic,
      expect,
      unless: unless && { after: unless.after },
      time: givenTimesOf(part)?.[1],
      producer,
      key: key && { shape: key.shape, digest: key.digest },
      idempotency: idempotency && { idempotencyKey: idempotency.idempotencyKey },
    }
  })
  return JSON.stringify(terms, (_name, value: unknown) =>
    typeof value === 'bigint' ? { bigint: String(value) } : value,
  )
}

function partsOf(terms: string): AppendPart[] {
  const parts = JSON.parse(terms, (_name, value: { bigint?: string } | null) =>
    value?.bigint === undefined ? value : BigInt(value.bigint),
  ) as AppendPart[]
  // Without a payload, a part with an idempotency key would pass for a look-up.
  return parts.map((part) => ({ ...part, payloads: [new Uint8Array()] }))
}

/** `log.append` would give the first receipt, but this transaction must not commit its other changes again. */
function repetition(
  { topic, idempotency }: AppendPart,
  first: readonly Receipt[],
  ownId: string | null | undefined,
): GoetheError {
  const name = idempotency === undefined ? 'sequence of its producer' : 'idempotency key'
  // The rollback has undone a first use in the same transaction. A producer's sequence does not prove the same content.
  const isStored =
    ownId === null || (ownId !== undefined && first.every(({ lastId }) => lastId < BigInt(ownId)))
  const repeated = idempotency !== undefined && isStored
  return new GoetheError(
    'GOETHE_CONFLICT',
    `An earlier append to topic '${topic}' has used this ${name}, so PostgreSQL rolled the transaction back`,
    { details: { topic, ...idempotency, ...(repeated && { repeated }) } },
  )
}

/** The detail of `refuse_commit`. `ownId` is the first id that another call of the transaction has got. */
interface Refusal {
  readonly outcome: Outcome & { readonly ownId?: string | null }
  readonly terms: string
}

interface Raised extends Error {
  readonly code: string
  readonly detail?: string | undefined
}

/** Finds the error of PostgreSQL in an error or in those that it wraps. */
function raisedIn(error: unknown, depth = 0): Raised | undefined {
  if (typeof error !== 'object' || error === null || isGoetheError(error)) return undefined
  if (sqlStateOf(error) !== undefined) return error as Raised
  if (depth === wrappersMax) return undefined
  for (const name of wrappers) {
    const raised = raisedIn(Reflect.get(error, name), depth + 1)
    if (raised !== undefined) return raised
  }
  return undefined
}
