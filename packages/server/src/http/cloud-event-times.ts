/** Appends CloudEvents with the times of their attribute `time`. */
import {
  type AppendEntry,
  type AppendOptions,
  GoetheError,
  type NewEvent,
  type Receipt,
  isGoetheError,
} from '@goethe/core'
import { futureTimeMsMax, timeOfText } from '@goethe/core/internal'
import type { ServedLog } from '../store/served-log.js'

type Log = Pick<ServedLog, 'append' | 'appendAll'>

/**
 * A sender cannot know what the log makes of the attribute, so a time that the log cannot keep must not lose the
 * event. That event gets the time of its receipt, and its metadata still has the attribute.
 */
export async function appendCloudEvents(
  log: Log,
  topic: string,
  events: readonly NewEvent[],
  options: AppendOptions,
  now: bigint,
): Promise<Receipt> {
  const texts = events.map(({ metadata }) => (metadata as { time?: unknown }).time)
  const times = texts.map((text) => timeOf(text, now))
  if (times.every((time) => time === undefined)) return log.append(topic, events, options)
  try {
    if (texts.every((text) => text === texts[0]))
      return await log.append(topic, events, { ...options, time: times[0] })
    const entries = events.map((event, at) => ({ topic, payloads: event, time: times[at] }))
    return await appendEach(log, entries, options)
  } catch (error) {
    // A cluster or a database has not been upgraded yet.
    if (!isGoetheError(error, 'GOETHE_FORMAT')) throw error
    return log.append(topic, events, options)
  }
}

/** An append has one time, so each event gets an entry of its own. The receipt covers all of them. */
async function appendEach(
  log: Log,
  [first, ...others]: AppendEntry[],
  { idempotencyKey, signal, producer, expect, unless }: AppendOptions,
): Promise<Receipt> {
  if (producer !== undefined) {
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      'The CloudEvents of a batch with a producer must have the same time. Send the header Idempotency-Key ' +
        'instead of a producer, or add time=now to give all events the time of their receipt',
    )
  }
  const entries = [{ ...first!, expect, unless }, ...others]
  const receipts = await log.appendAll(entries, { idempotencyKey, signal })
  const { lastId, lastSequence } = receipts.at(-1)!
  return { ...receipts[0]!, lastId, lastSequence, count: receipts.length }
}

function timeOf(text: unknown, now: bigint): bigint | undefined {
  const parsed = typeof text === 'string' ? timeOfText(text.toUpperCase()) : undefined
  if (parsed === undefined || 'expected' in parsed) return undefined
  const isKept = parsed.value >= 0n && parsed.value <= now + BigInt(futureTimeMsMax) * 1_000_000n
  return isKept ? parsed.value : undefined
}
