/** Stores a decision that has an idempotency key, or events for several topics. */
import type { AppendOptions, Receipt } from '../api/append-api.js'
import type { DecidedWrite, DecisionLog } from '../api/decision-api.js'
import { GoetheError, isGoetheError } from '../errors.js'
import { contentHash } from '../format/content-hash.js'
import { decisionFingerprint } from '../format/key-tags.js'
import { decisionResendsMax } from '../limits.js'
import { bytesOfText } from '../text/utf8.js'

const unknownOutcomes = new Set([
  'GOETHE_OUTCOME_UNKNOWN',
  'GOETHE_DEADLINE',
  'GOETHE_INTERNAL',
  'GOETHE_WRITE_FAILED',
])

/** The first receipt is that of the decision's own topic. */
export async function appendDecided(
  log: DecisionLog,
  topic: string,
  { events, others = [] }: DecidedWrite,
  options: AppendOptions,
): Promise<Receipt[]> {
  if (others.length === 0) return [await log.append(topic, events, options)]
  const { expect, unless, schedule, unschedule, ...ofCall } = options
  const own = { topic, payloads: events, expect, unless, schedule, unschedule }
  return log.appendAll(
    [own, ...others.map((other) => ({ topic: other.topic, payloads: other.events }))],
    ofCall,
  )
}

/** As `appendDecided`, with a key. So it can repeat an append whose outcome is unknown. */
export async function appendOnce(
  log: DecisionLog,
  topic: string,
  write: DecidedWrite,
  options: AppendOptions,
): Promise<Receipt[]> {
  let unknown: GoetheError | undefined
  for (let resends = 0; ; resends++) {
    try {
      return await appendDecided(log, topic, write, options)
    } catch (error) {
      // In PostgreSQL, a write may refuse a key whose stored fingerprint the look-up accepts as this command's.
      const first = isKeyConflict(error) ? await firstReceipt(log, topic, options) : undefined
      if (first !== undefined) return [first]
      if (isGoetheError(error, 'GOETHE_CONFLICT')) throw error
      // Any other refusal tells nothing about the first append.
      if (
        !isGoetheError(error) ||
        !unknownOutcomes.has(error.code) ||
        resends === decisionResendsMax
      )
        throw unknown ?? error
      unknown ??= error
    }
  }
}

/** What the log gets for the option `fingerprint` of a decision. */
export function fingerprintOfDecision(given: string | undefined): string {
  if (given === undefined) return decisionFingerprint
  return `${decisionFingerprint}:${contentHash(bytesOfText(given))}`
}

/**
 * Linearizable. Resolves to undefined if the topic does not have the key, and rejects with GOETHE_CONFLICT if another
 * command has used it. `unless` tells the log the query.
 */
export async function firstReceipt(
  log: DecisionLog,
  topic: string,
  { idempotencyKey, fingerprint, unless, signal }: AppendOptions,
): Promise<Receipt | undefined> {
  try {
    const receipt = await log.append(topic, [], { idempotencyKey, fingerprint, unless, signal })
    return receipt.repeated ? receipt : undefined
  } catch (cause) {
    if (!isKeyConflict(cause)) throw cause
    throw new GoetheError(
      'GOETHE_CONFLICT',
      `Another command or an append has used this idempotency key in topic '${topic}', so give each its own key. ` +
        (fingerprint === undefined
          ? "If 'match' or 'in' differs between the retries of one command, pass the same 'fingerprint' to each"
          : "Its 'fingerprint' was not the one of this command"),
      { cause, details: (cause as GoetheError).details },
    )
  }
}

/** A new state does not help against such a conflict. */
export function isKeyConflict(error: unknown): boolean {
  return isGoetheError(error, 'GOETHE_CONFLICT') && error.details?.idempotencyKey !== undefined
}
