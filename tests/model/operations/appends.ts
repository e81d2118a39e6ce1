import {
  type AppendAllOptions,
  type AppendEntry,
  type AppendOptions,
  type NewEvent,
  type Payload,
  type GoetheError,
  type GoetheErrorCode,
  type Receipt,
  isGoetheError,
} from '@goethe/core'
import { check, checkEqual } from '../check.js'
import {
  type Entry,
  clientProducer,
  judgeNotStored,
  judgeStored,
  judgeTurn,
} from '../history/decisions.js'
import type { Append } from '../history/history.js'
import { isAnsweredByKey, judgeKeyStored } from '../history/keys.js'
import { secretLength } from '../history/stored-event.js'
import { type World, orCode } from '../world.js'
import { read } from './reads.js'
import { inTransaction, usesTransaction } from './transactions.js'

/** The name of a projection that only reports. */
export const lazyReporter = 'lazy'

const refusals = ['GOETHE_ABORTED', 'GOETHE_CONFLICT', 'GOETHE_PRODUCER_SEQUENCE'] as const
export const unknownOutcomes = ['GOETHE_DEADLINE', 'GOETHE_OUTCOME_UNKNOWN', 'GOETHE_WRITE_FAILED']

/** Several appends at once, so that they share commits. */
export async function appendSome(world: World): Promise<void> {
  const { random, choose, times, way } = world
  if (times.share > 0 && !way.movesTimes && random.chance(0.15)) return backfill(world)
  const calls = Array.from({ length: random.pick([1, 1, 2, 4]) }, () => {
    const hasProducer = random.chance(0.25)
    const topics = Array.from({ length: random.pick([1, 1, 1, 2, 3]) }, () => choose.topic())
    const entries = (hasProducer ? [...new Set(topics)] : topics).map((topic) => {
      return entryFor(world, topic, hasProducer)
    })
    if (
      entries.length === 1 &&
      !hasProducer &&
      !world.without.includes('keys') &&
      random.chance(0.4)
    ) {
      entries[0]!.idempotencyKey = random.pick(['k', 'k', 'l'])
      entries[0]!.fingerprint = random.pick(['f', 'f', 'f', 'g'])
    }
    return append(world, entries, { mayUseTransaction: true })
  })
  const isLazy = !world.without.includes('reports') && random.chance(0.2)
  await Promise.all([...calls, isLazy && writeLazily(world)])
}

/** Appends a row of late events, which is long enough that a period jumps over it. */
export async function backfill(world: World): Promise<void> {
  const { random, choose, times, situations } = world
  const [topic, start] = [choose.maybe(0.6, () => choose.topic()), times.ofAppend()]
  const stepNs = random.pick([0n, -1_000_000n, -60_000_000_000n, undefined])
  const entries = Array.from({ length: random.int(9, 24) }, (_, at) => ({
    topic: topic ?? choose.topic(),
    payloads: [choose.content()],
    time: stepNs === undefined ? times.ofAppend() : start + stepNs * BigInt(at),
  }))
  await append(world, entries, { mayUseTransaction: true })
  situations.note('a fault meets a backfill', world.round.hasFault)
}

/** The log does not wait for the disk with a report. It must still wait for an append in the same commit. */
function writeLazily(world: World): Promise<void> {
  return world.attempt('report', () => {
    const report = { version: 1, state: 'ok' } as const
    return world.end(world.begin('report'), world.log.reportProjection('*', lazyReporter, report))
  })
}

/** Reads some events, and makes several appends that each rely on these being all. */
export async function decide(world: World): Promise<void> {
  const { random, choose } = world
  const topics = choose.readTopics()
  const match = choose.maybe(0.9, () => choose.query())
  const after = (await read(world, { topics, match })).at(-1)?.id
  const calls = Array.from({ length: random.int(1, 4) }, () => {
    const unless = { in: topics, match, after }
    const entry = { topic: choose.topic(), payloads: [choose.content()], unless }
    return append(world, [entry], { mayUseTransaction: true })
  })
  await Promise.all(calls)
}

/** Appends an event with the metadata of one of the log's own records, as a program that passes metadata on. */
export async function imitate(world: World): Promise<void> {
  const { random, choose, history } = world
  if (history.events.length === 0) return
  const { topic, id, sequence } = random.pick(history.events)
  const metadata = random.pick([
    { deadLetter: { topic, id: String(id), sequence, consumer: 'worker-0', attempts: 1 } },
    { redacted: { at: new Date(0).toISOString(), reason: 'copied' } },
  ])
  await append(world, [{ topic: choose.topic(), payloads: [{ ...choose.content(), metadata }] }])
}

export function entryFor(world: World, topic: string, hasProducer: boolean): Entry {
  const { random, choose, history, clock } = world
  const entry: Entry = { topic, payloads: choose.contents() }
  const calls = history.appends.filter(({ outcome }) => outcome !== 'refused')
  if (random.chance(0.25)) {
    const { lastId = 1n, lastSequence = 0 } =
      calls
        .flatMap(({ outcome }) => (typeof outcome === 'string' ? [] : outcome))
        .findLast((receipt) => receipt.topic === topic) ?? {}
    entry.expect = random.pick([
      'empty',
      world.without.includes('exists') ? lastSequence : 'exists',
      lastId,
      lastSequence,
      lastSequence,
      lastSequence + 1,
    ])
  }
  if (random.chance(0.15)) {
    const after = random.pick([undefined, random.pick(history.events)?.id, history.lastId])
    entry.unless = {
      match: choose.query(),
      in: choose.maybe(0.5, () => choose.readTopics()),
      after,
    }
  }
  if (hasProducer) {
    const id = random.pick([clientProducer, clientProducer, 'q'])
    const last = calls
      .flatMap(({ entries }): readonly Entry[] => entries)
      .findLast((one) => one.topic === topic && one.producer?.id === id)
    const step = random.pick([1, 1, 1, 0, 0, -1, 2, -70])
    entry.producer = { id, sequence: Math.max((last?.producer?.sequence ?? 80) + step, 0) }
  }
  if (!world.hasTimes) {
    if (random.chance(0.1)) entry.time = clock.now() + BigInt(random.int(-60_000, 20_000) * 1e6)
  } else if (!world.way.movesTimes && random.chance(world.times.share))
    entry.time = world.times.ofAppend()
  return entry
}

interface HowToAppend {
  /** Allows a transaction of the application, which may also roll back. */
  readonly mayUseTransaction?: boolean
  /** Gets an error that may happen. */
  onError?(error: unknown): void
}

/** Resolves to the receipts, or to the code of an error that may happen. */
export async function append(
  world: World,
  entries: readonly Entry[],
  { mayUseTransaction = false, onError }: HowToAppend = {},
): Promise<Receipt[] | GoetheErrorCode> {
  const { history, round } = world
  const span = world.begin('append', ...entries)
  const log = mayUseTransaction && usesTransaction(world) ? undefined : world.log
  const call: Append = { span, entries, queue: log ?? {}, outcome: 'unknown', firstEvents: [] }
  history.appends.push(call)
  round.judges.push(() => {
    judgeStored(history, call)
    judgeKeyStored(history, call)
    // If a refusal is lost, the client asks again, and then the log may accept.
    const isConditional = entries.some(
      (one) =>
        (one.expect ?? one.unless ?? one.producer ?? one.idempotencyKey ?? one.time) !== undefined,
    )
    if (!isConditional || !round.hasFault) judgeTurn(history, call)
  })
  try {
    const sent = log ? send(log, entries) : sendInTransaction(world, entries)
    const judged = sent.then((receipts) => judgeReceipts(world, entries, receipts))
    const answer = await world.end(span, orCode(judged, ...refusals))
    call.outcome = typeof answer === 'string' ? 'refused' : answer
    round.judges.push(() => {
      // The reason may be an append that was not stored after all.
      if (call.firstEvents.length > 0 || round.hasFault) return
      if (log === undefined && mayRollBack(entries, answer)) return
      if (!isAnsweredByKey(history, call, answer)) judgeNotStored(history, call, answer)
    })
    return answer
  } catch (error) {
    // The clock may have jumped back.
    const isEarly =
      isGoetheError(error, 'GOETHE_TIME_IN_FUTURE') && entries.some(({ time }) => time)
    if (!isEarly && !world.isInterruption(error)) throw error
    if (!unknownOutcomes.includes((error as GoetheError).code)) call.outcome = 'refused'
    onError?.(error)
    return (error as GoetheError).code
  }
}

/** A log, or a transaction. */
interface Appender<One, All> {
  append(
    topic: string,
    payloads: Payload | NewEvent | (Payload | NewEvent)[],
    options: AppendOptions,
  ): Promise<One>
  appendAll(entries: AppendEntry[], options?: AppendAllOptions): Promise<All>
}

function send<One, All>(to: Appender<One, All>, entries: readonly Entry[]): Promise<One | All> {
  const { topic, payloads, ...conditions } = entries[0]!
  const events = payloads.map((one) => (Object.keys(one).length > 1 ? one : one.payload))
  const { idempotencyKey, fingerprint, ...first } = entries[0]!
  const key = idempotencyKey === undefined ? undefined : { idempotencyKey, fingerprint }
  return entries.length > 1
    ? to.appendAll([first, ...entries.slice(1)], key)
    : to.append(topic, events.length > 1 ? events : events[0]!, conditions)
}

/** A transaction makes one call of the entries, or one of each if no entry can then refuse a later one. */
async function sendInTransaction(world: World, entries: readonly Entry[]): Promise<Receipt[]> {
  const areApart = entries.slice(1).every(({ expect, unless }) => (expect ?? unless) === undefined)
  const calls = areApart && world.random.chance(0.7) ? entries.map((one) => [one]) : [entries]
  const results = await inTransaction<Receipt | Receipt[]>(world, async (within) => {
    const staged = []
    for (const own of calls) staged.push(await send(within, own))
    return staged
  })
  return results.flat()
}

/** A transaction may roll back by itself. It also fails where the log would repeat a receipt. */
function mayRollBack(entries: readonly Entry[], answer: unknown): boolean {
  const mayRepeat = entries.some((one) => (one.idempotencyKey ?? one.producer) !== undefined)
  return answer === 'GOETHE_ABORTED' || (answer === 'GOETHE_CONFLICT' && mayRepeat)
}

function judgeReceipts(
  { trace, way, round }: World,
  entries: readonly Entry[],
  answer: Receipt | Receipt[],
): Receipt[] {
  const receipts = [answer].flat()
  const key = entries[0]!.idempotencyKey
  trace(...receipts)
  for (const [at, receipt] of receipts.entries()) {
    const { firstId, lastId, firstSequence, lastSequence, count, repeated } = receipt
    // The first decision with this key had no such entry, or its events are gone.
    if (key && entries.length > 1 && repeated && count === 0) continue
    const counts = [Number(lastId - firstId) + 1, lastSequence - firstSequence + 1]
    checkEqual('One order', receipt, [receipt.topic, ...counts], [entries[at]!.topic, count, count])
    check('All or nothing', repeated || count === entries[at]!.payloads.length, receipt)
    // The power may fail right now.
    const secret = entries[at]!.payloads[0]!.payload.slice(0, secretLength)
    const isDurable = repeated || round.isDamaged || (way.isDurable?.(secret) ?? true)
    check('Acknowledged events are stored', isDurable, receipt, 'is not synced')
  }
  return receipts
}
