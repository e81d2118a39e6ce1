import {
  ArgumentError,
  type BatchOperation,
  type Clock,
  type Database,
  EventLog,
  type EventLogApi,
  type EventLogOptions,
  GoetheError,
  type GoetheErrorCode,
  type GoetheErrorDetails,
  type Interval,
  LogEvent,
  assert,
  errorCodes,
  isGoetheError,
  systemClock,
  unreachable,
} from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { useLog } from './log.js'

const interval: Interval = '1h'
const clock: Clock = systemClock()
const manual: ManualClock = manualClock(new Date(0))
manual.advance(1)
manual.set(1n)

const options: EventLogOptions[] = [
  {
    durability: 'fsync',
    index: { interval },
    eventBytesMax: 1,
    queueBytesMax: 1,
    recentBytesMax: 1,
    clockBehindMs: 1,
    retentionIntervalMs: 1,
    readOnly: false,
    clock,
  },
  { durability: 'os', clock: manual },
  { readOnly: () => new GoetheError('GOETHE_READ_ONLY', 'A replica', { cause: 1, details: {} }) },
]

export async function useEmbeddedLog(database: Database): Promise<void> {
  await using log: EventLog = await EventLog.open(database, options[0])
  const contract: EventLogApi = log
  await useLog(contract)

  log.on('append', ({ lastId }) => void (lastId + 1n))
  log.on(
    'commit',
    ({ lastId, events, bytes, durationMs }) => void [lastId, events + bytes + durationMs],
  )
  log.on('trim', ({ topic, count }) => void [topic.length + count])
  log.on('delete', (topic) => void topic.length)
  log.once('clock', ({ behindMs }) => void (behindMs + 1))
  log.on('deadLetter', ({ event, consumer, deadLetter, attempts }) => {
    void [event.id + 1n, consumer.length + deadLetter.length + attempts]
  })
  log.on('error', ({ code }) => void code.length)
  log.off('close', () => undefined)

  const cursor = log.cursor('orders', 'billing', { hold: true, session: 1 })
  const { id, sequence } = await cursor.begin('start')
  const operations: BatchOperation[] = [
    { type: 'put', key: 'a', value: 'b' },
    { type: 'del', key: 'a' },
  ]
  await cursor.commit({ id, sequence }, { operations })
  const session: number | undefined = cursor.session
  const [delivery] = await log.consumer('orders', 'mailer').take(1)
  delivery?.release()
  delivery?.onLost((why) => void why)
  for await (const [range] of log.read('orders').blocks()) void range?.count.toFixed()
  await log.cursors({ prefix: 'o', topic: 'orders' })
  await log.enforceRetention()
  await log.confirm()

  const status = log.status()
  const numbers: number[] = [
    status.indexIntervalMs,
    status.commits,
    status.appendedEvents,
    status.appendedBytes,
    status.queuedBytes,
    status.waitingAppends,
    status.recentBytes,
    status.storeReads,
    status.clockBehindMs,
  ]
  const facts: [string, string, bigint, boolean] = [
    log.id,
    status.id,
    status.lastId,
    status.writable,
  ]
  void [session, numbers, facts, status.durability]
}

export function useErrors(error: unknown): GoetheErrorDetails | undefined {
  if (error instanceof ArgumentError) void error.message.length
  if (isGoetheError(error, 'GOETHE_CONFLICT')) void error.details.lastSequence?.toFixed()
  if (!(error instanceof GoetheError)) return undefined
  const code: GoetheErrorCode = error.code
  const meaning: string = errorCodes[code]
  const { topic, consumer, lastId, lastSequence, expectedSequence } = error.details
  const { retryDelayMs, leader, leaderUrl } = error.details
  assert(meaning !== '', 'Each code has a meaning')
  void [topic, consumer, lastId, lastSequence, expectedSequence, retryDelayMs, leader, leaderUrl]
  return error.details
}

/** The released error codes, on each of which a program may depend. */
export const codes: Record<Extract<GoetheErrorCode, string>, string> = errorCodes
export const event = new LogEvent(1n, 1, 'orders', new Uint8Array())
export const never = (value: never): never => unreachable(value)
