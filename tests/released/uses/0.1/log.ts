// Uses every method of a log with every option, for the embedded log and for the client.
import type {
  AppendAllOptions,
  AppendEntry,
  AppendOptions,
  ConsumerOptions,
  CursorOptions,
  CursorReadOptions,
  CursorsOptions,
  EventLogApi,
  ExportOptions,
  HistogramOptions,
  ImportOptions,
  NackOptions,
  Position,
  ReadOptions,
  Retention,
  SeekOptions,
  TopicSelector,
  TopicsOptions,
  TrimOptions,
  VerifyOptions,
} from '@goethe/core'

const { signal } = new AbortController()
const bytes = new Uint8Array([1])

export const positions: Position[] = [
  'start',
  'end',
  1n,
  1,
  new Date(0),
  { after: 1n },
  { cursor: 'billing' },
]
export const selectors: TopicSelector[] = ['orders', '*', { prefix: 'sensor-' }]

export const appendOptions: AppendOptions[] = [
  { expect: 'empty', producer: { id: 'till', sequence: 1 }, time: new Date(0), signal },
  { expect: 1n, time: 1n },
  { expect: 1 },
  { expect: undefined, producer: undefined, time: undefined, signal: undefined },
]
export const entries: AppendEntry[] = [
  { topic: 'orders', payloads: bytes },
  {
    topic: 'orders',
    payloads: [bytes],
    expect: 1,
    producer: { id: 'till', sequence: 1 },
    time: 1n,
  },
]
export const appendAllOptions: AppendAllOptions = { signal }
export const readOptions: ReadOptions[] = [
  { from: 'start', to: 1n, reverse: true, limit: 1, follow: false, signal },
  { from: { cursor: 'billing' }, to: new Date(0), consistency: 'local' },
  { consistency: 'linearizable', follow: true },
]
export const seekOptions: SeekOptions[] = [
  { nearest: 'next', consistency: 'local' },
  { nearest: 'previous' },
  { nearest: 'closest' },
]
export const cursorOptions: CursorOptions = { hold: true }
export const cursorReadOptions: CursorReadOptions = { from: 1, limit: 1, follow: true, signal }
export const cursorsOptions: CursorsOptions = {
  topic: 'orders',
  limit: 1,
  after: { topic: 'orders', consumer: 'billing' },
}
export const consumerOptions: ConsumerOptions = {
  from: 'end',
  maxInFlight: 1,
  ackTimeoutMs: 1,
  maxAttempts: 1,
  deadLetter: 'failed',
  signal,
}
export const nackOptions: NackOptions = { delayMs: 1 }
export const topicsOptions: TopicsOptions = { prefix: 'a', after: 'a', limit: 1 }
export const histogramOptions: HistogramOptions[] = [
  { from: new Date(0), to: 1n, interval: '15m' },
  { from: 1n, to: new Date(0), interval: 'month' },
  { interval: 'year' },
]
export const trimOptions: TrimOptions[] = [{ before: 1n }, { before: 1 }, { before: new Date(0) }]
export const retention: Retention = { ageMs: 1, bytes: 1, count: 1 }
export const verifyOptions: VerifyOptions = { signal }
export const exportOptions: ExportOptions = {
  after: 1n,
  onProgress: ({ events, bytes: size, lastId }) => void [events + size, lastId + 1n],
  signal,
}
export const importOptions: ImportOptions = {
  onProgress: ({ events, bytes: size, lastId }) => void [events + size, lastId + 1n],
  signal,
}

/** Calls every method, and assigns all parts of its result to variables of the released types. */
export async function useLog(log: EventLogApi): Promise<void> {
  const receipt = await log.append('orders', bytes, appendOptions[0])
  await log.append('orders', [bytes, bytes])
  const ids: bigint[] = [receipt.firstId, receipt.lastId]
  const sequences: number[] = [receipt.firstSequence, receipt.lastSequence, receipt.count]
  const durability: 'memory' | 'os' | 'fsync' = receipt.durability
  const repeated: boolean = receipt.repeated
  const [first] = await log.appendAll(entries, appendAllOptions)
  const topic: string | undefined = first?.topic

  for await (const event of log.read(selectors[0] ?? '*', readOptions[0])) {
    const parts: [bigint, number, string, Uint8Array] = [
      event.id,
      event.sequence,
      event.topic,
      event.payload,
    ]
    const views: [Date, string, unknown] = [event.time, event.text(), event.json()]
    const total: number = event.json<{ total: number }>().total
    void [parts, views, total]
  }
  for await (const batch of log.read('orders').batches()) ids.push(...batch.map(({ id }) => id))
  const all = await log.read({ prefix: 'o' }).toArray()
  const found = await log.seek('orders', positions[0] ?? 1, seekOptions[0])
  ids.push(...all.map(({ id }) => id), found?.id ?? 0n)

  const cursor = log.cursor('orders', 'billing', cursorOptions)
  const names: string[] = [cursor.topic, cursor.consumer]
  for await (const event of cursor.read(cursorReadOptions)) await cursor.commit(event)
  await cursor.commit({ id: 1n, sequence: 1 })
  await cursor.seek('start')
  const lag: number = await cursor.lag({ consistency: 'linearizable' })
  const position = await cursor.position({ consistency: 'local' })
  const place: [bigint, number, Date] | undefined = position && [
    position.id,
    position.sequence,
    position.updatedAt,
  ]
  await cursor.delete()

  await using consumer = log.consumer('orders', 'mailer', consumerOptions)
  names.push(consumer.topic, consumer.consumer)
  for await (const delivery of consumer) {
    const attempt: number = delivery.attempt
    delivery.extend()
    if (attempt > 1) await delivery.nack(nackOptions)
    else await delivery.ack()
    ids.push(delivery.event.id)
  }
  await consumer.close()

  names.push(...(await log.topics(topicsOptions)))
  const described = await log.describe('orders', { consistency: 'local' })
  const numbers: number[] = [described.count, described.bytes, described.last.sequence, lag]
  const dates: (Date | undefined)[] = [
    described.createdAt,
    described.first?.time,
    described.last.time,
  ]
  const kept: Retention | null = described.retention
  for (const { start, count, bytes: size } of await log.histogram('*', histogramOptions[0])) {
    dates.push(start)
    numbers.push(count, size)
  }
  for (const one of await log.cursors(cursorsOptions)) {
    const isHeld: boolean = one.hold
    names.push(one.topic, one.consumer)
    numbers.push(one.lag, one.acknowledgedAhead, one.sequence, isHeld ? 1 : 0)
    ids.push(one.id)
    dates.push(one.updatedAt)
  }

  const trimmed = await log.trim('orders', trimOptions[0] ?? { before: 1 })
  const heldBy: string | undefined = trimmed.heldBy
  numbers.push(trimmed.count, trimmed.throughSequence)
  await log.setRetention('orders', retention)
  await log.setRetention('orders', null)
  await log.deleteTopic('orders')
  for await (const step of log.verify(verifyOptions)) {
    if (step.type === 'progress') numbers.push(step.checked)
    else names.push(step.message, step.key, step.topic ?? '', step.keyspace)
  }
  const written = await log.exportTo((chunk) => numbers.push(chunk.length), exportOptions)
  const web: WritableStream<Uint8Array> = new WritableStream()
  await log.exportTo(web)
  const chunks = async function* (): AsyncGenerator<Uint8Array> {
    yield bytes
  }
  const restored = await log.importFrom(chunks(), importOptions)
  names.push(written.logId, restored.logId)
  numbers.push(written.events, written.bytes, restored.events)
  ids.push(written.lastId)
  await log.close()
  await log[Symbol.asyncDispose]()
  void [sequences, durability, repeated, topic, place, kept, heldBy]
}
