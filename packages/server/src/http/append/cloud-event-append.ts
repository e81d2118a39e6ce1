/**
 * Appends CloudEvents under their keys. Release 0.14 stores them without keys, under the request's idempotency key, and
 * gives each event an entry of its own if their times differ. So this file also finds and writes that form.
 */
import {
  type AppendOptions,
  GoetheError,
  type NewEvent,
  type Receipt,
  isGoetheError,
} from '@goethe/core'
import type { ServedLog } from '../../store/served-log.js'

type Log = Pick<ServedLog, 'append' | 'appendAll'>

/** The option `time` replaces the times of the events. */
export async function appendCloudEvents(
  log: Log,
  topic: string,
  given: readonly NewEvent[],
  options: AppendOptions,
): Promise<Receipt> {
  const events =
    options.time === undefined ? given : given.map((event) => ({ ...event, time: undefined }))
  // An append cannot have both keys and a producer. The producer wins, because the log would refuse the sender's next
  // sequence if it missed this one.
  if (options.producer !== undefined) return log.append(topic, events.map(withoutKey), options)
  const first = await firstReceipt(log, topic, events, options)
  if (first !== undefined) return first
  try {
    return await log.append(topic, events, { ...options, idempotencyKey: undefined })
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_CONFLICT')) throw withEventNamed(error, topic, events)
    // The leader or the schema of the database is still that of release 0.14, and senders must not have to wait for it.
    if (!isGoetheError(error, 'GOETHE_FORMAT')) throw error
    const keyless = events.map(withoutKey)
    return events.every(({ time }) => time?.valueOf() === events[0]!.time?.valueOf())
      ? log.append(topic, keyless, options)
      : appendEach(log, topic, keyless, options)
  }
}

/** The log names a key that is in use, but senders do not know the keys. */
function withEventNamed(
  conflict: GoetheError,
  topic: string,
  events: readonly NewEvent[],
): GoetheError {
  const index = events.findLastIndex(({ key }) => key === conflict.details.idempotencyKey)
  if (index === -1) return conflict
  return new GoetheError(
    'GOETHE_CONFLICT',
    `The CloudEvent [${index}] has the 'source' and 'id' of another one for topic '${topic}', but another type, ` +
      "subject or data, so nothing was stored. Give each new event a new 'id'",
    { details: conflict.details },
  )
}

/** The receipt of an attempt that was stored under the idempotency key. Rejects if that had other content. */
async function firstReceipt(
  log: Log,
  topic: string,
  events: readonly NewEvent[],
  { idempotencyKey, signal }: AppendOptions,
): Promise<Receipt | undefined> {
  if (idempotencyKey === undefined) return undefined
  // An append without events only looks up the receipt of the idempotency key.
  const { count } = await log.append(topic, [], { idempotencyKey, signal })
  if (count === 0) return undefined
  // This appends nothing, because no topic has this sequence. The log compares a retry before it looks at the condition.
  const options = { idempotencyKey, signal, expect: Number.MAX_SAFE_INTEGER }
  const plain = events.map((event) => ({ ...withoutKey(event), time: undefined }))
  return count === events.length
    ? log.append(topic, plain, options)
    : appendEach(log, topic, plain, options)
}

/** Gives each event an entry of its own. The receipt covers all of them. */
async function appendEach(
  log: Log,
  topic: string,
  events: readonly NewEvent[],
  { idempotencyKey, signal, expect, unless }: AppendOptions,
): Promise<Receipt> {
  const [first, ...others] = events.map((event) => ({ topic, payloads: event }))
  const entries = [{ ...first!, expect, unless }, ...others]
  const receipts = await log.appendAll(entries, { idempotencyKey, signal })
  const { lastId, lastSequence } = receipts.at(-1)!
  return { ...receipts[0]!, lastId, lastSequence, count: receipts.length }
}

function withoutKey(event: NewEvent): NewEvent {
  return { ...event, key: undefined, fingerprint: undefined }
}
