/**
 * Overlapping batches of events that have their own keys and times. Each event has its own content, and a fingerprint
 * that others share. So the history can tell which of them the log has stored, unless the same round removes events.
 */
import { type GoetheError, type Receipt, isGoetheError } from '@goethe/core'
import { check } from '../check.js'
import type { Append, History } from '../history/history.js'
import { isBefore, mayBeBefore } from '../history/span.js'
import type { StoredEvent } from '../history/stored-event.js'
import { type World, orCode } from '../world.js'
import { unknownOutcomes } from './appends.js'
import { inTransaction, usesTransaction } from './transactions.js'

type Message = Append['entries'][number]

const promise = 'Retries are safe'

export async function appendKeyedBatches(world: World): Promise<void> {
  const topic = world.choose.topic()
  await Promise.all(Array.from({ length: world.random.int(1, 3) }, () => appendBatch(world, topic)))
}

async function appendBatch(world: World, topic: string): Promise<void> {
  const { random, choose, history, times, round } = world
  const messages = Array.from({ length: random.int(1, 6) }, (): Message => ({
    topic,
    payloads: [choose.content()],
    idempotencyKey: `message-${random.int(1, 24)}`,
    fingerprint: random.chance(0.03) ? 'g' : 'f',
    time: random.chance(times.share) ? times.ofAppend() : undefined,
  }))
  const events = messages.map(({ payloads, idempotencyKey, fingerprint, time }) => {
    return { ...payloads[0]!, key: idempotencyKey, fingerprint, time }
  })
  const span = world.begin('append with keys', topic, ...events)
  const call: Append = {
    span,
    entries: messages,
    queue: {},
    outcome: 'unknown',
    firstEvents: [],
    skips: true,
  }
  history.appends.push(call)
  round.judges.push(() => judgeKeys(world, call))
  try {
    const sent = usesTransaction(world)
      ? inTransaction(world, async (log) => [await log.append(topic, events)])
      : world.log.append(topic, events).then((receipt) => [receipt])
    const answer = await world.end(span, orCode(sent, 'GOETHE_ABORTED', 'GOETHE_CONFLICT'))
    call.outcome = typeof answer === 'string' ? 'refused' : answer
    if (typeof answer !== 'string') round.judges.push(() => judgeReceipt(world, call, answer[0]!))
    else if (answer === 'GOETHE_CONFLICT') round.judges.push(() => judgeConflict(world, call))
  } catch (error) {
    // The clock may have jumped back.
    if (!isGoetheError(error, 'GOETHE_TIME_IN_FUTURE') && !world.isInterruption(error)) throw error
    if (!unknownOutcomes.includes((error as GoetheError).code)) call.outcome = 'refused'
  }
}

/** After a call that has succeeded, the topic has each of its keys once, for the same content. */
function judgeKeys({ history, situations, round }: World, call: Append): void {
  if (typeof call.outcome === 'string' && call.firstEvents.length === 0) return
  for (const message of call.entries) {
    const uses = usesOf(history, call, message)
    check(promise, uses.length === 1, message, 'has the events', uses)
    check(promise, mayBeSame(uses[0]!, message, call), message, 'was skipped for', uses[0])
  }
  const { length } = call.firstEvents
  situations.note('a batch skips some of its events', length > 0 && length < call.entries.length)
  situations.note('a fault meets a batch with keys', round.hasFault)
}

function judgeReceipt({ history, round }: World, call: Append, receipt: Receipt): void {
  const { count, firstId, lastId, repeated } = receipt
  const stored = call.firstEvents
  // A client may have repeated the call after it lost the first receipt.
  check(promise, count === stored.length || (count === 0 && round.hasFault), receipt, stored)
  check(promise, count > 0 || repeated, receipt)
  check(
    'One order',
    count === 0 || (firstId === stored[0]!.id && lastId === stored.at(-1)!.id),
    receipt,
    stored,
  )
  if (count > 0) return
  for (const message of call.entries)
    check(
      promise,
      usesOf(history, call, message)[0]!.event.id <= lastId,
      receipt,
      'is before',
      message,
    )
}

function judgeConflict({ history, round }: World, call: Append): void {
  const hasReason = call.entries.some((message) =>
    [...call.entries, ...usesOf(history, call, message).map((use) => use.message)].some(
      (other) =>
        other.idempotencyKey === message.idempotencyKey &&
        other.fingerprint !== message.fingerprint,
    ),
  )
  // The reason may be an append that was not stored after all.
  check('A refusal has a reason', hasReason || round.hasFault, 'GOETHE_CONFLICT', call.entries)
}

interface Use {
  readonly event: StoredEvent
  readonly message: Message
}

/** The events that have the key of a message in the round of its call. */
function usesOf(history: History, call: Append, { topic, idempotencyKey }: Message): Use[] {
  return history.appends.flatMap(({ entries, firstEvents, skips }) =>
    (skips ? firstEvents : [])
      .filter((event) => event.topic === topic && !isBefore(event.removed, call.span))
      .map((event) => ({
        event,
        message: entries.find(({ payloads }) => payloads[0] === event.content)!,
      }))
      .filter(({ message }) => message.idempotencyKey === idempotencyKey),
  )
}

function mayBeSame({ event, message }: Use, other: Message, call: Append): boolean {
  return message.fingerprint === other.fingerprint || mayBeBefore(event.redacted, call.span)
}
