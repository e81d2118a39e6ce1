/** Stores a decision that has an idempotency key, or events for several topics. */
import type { AppendOptions, Receipt } from '../api/append-api.js'
import type { DecidedWrite, DecisionLog } from '../api/decision-api.js'
import { type GoetheError, isGoetheError } from '../errors.js'
import { decisionFingerprint } from '../format/key-tags.js'
import { decisionResendsMax } from '../limits.js'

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
      return await appendDecided(log, topic, write, {
        fingerprint: decisionFingerprint,
        ...options,
      })
    } catch (error) {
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

/** Linearizable. Resolves to undefined if the topic does not have the key. */
export async function firstReceipt(
  log: DecisionLog,
  topic: string,
  { idempotencyKey, signal }: Pick<AppendOptions, 'idempotencyKey' | 'signal'>,
): Promise<Receipt | undefined> {
  const receipt = await log.append(topic, [], { idempotencyKey, signal })
  return receipt.repeated ? receipt : undefined
}

/** A new state does not help against such a conflict. */
export function isKeyConflict(error: unknown): boolean {
  return isGoetheError(error, 'GOETHE_CONFLICT') && error.details?.idempotencyKey !== undefined
}
