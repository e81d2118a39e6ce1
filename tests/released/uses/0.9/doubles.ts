// Test doubles. They stop compiling if an interface requires a new member, a wider parameter or a richer result.
import { type BasicLogApi, type CursorApi, type DisposableReader, type EventReader, type FoldLog, type LogEvent, type Receipt, fold } from '@goethe/core'

export function plainReader<Event>(events: Event[]): EventReader<Event> {
  return {
    async *[Symbol.asyncIterator]() {
      yield* events
    },
    async *batches() {
      yield events
    },
    toArray: async () => events,
    close: async () => undefined,
  }
}

export function disposableReader<Event>(events: Event[]): DisposableReader<Event> {
  return Object.assign(plainReader(events), { [Symbol.asyncDispose]: async () => undefined })
}

export function cursorDouble(events: LogEvent[]): CursorApi {
  let position = { id: 0n, sequence: 0, updatedAt: new Date() }
  return {
    topic: 'orders',
    consumer: 'billing',
    read: (options) => disposableReader(events.slice(position.sequence).slice(0, options?.limit)),
    async commit({ id, sequence }) {
      position = { id: BigInt(id), sequence, updatedAt: new Date() }
    },
    async seek(target) {
      if (typeof target === 'number') position.sequence = target - 1
    },
    lag: async () => events.length - position.sequence,
    position: async () => position,
    delete: async () => undefined,
  }
}

function receiptOf(topic: string): Receipt {
  return { topic, firstId: 1n, lastId: 1n, firstSequence: 1, lastSequence: 1, count: 1, durability: 'memory', repeated: false }
}

function unexpected(): never {
  throw new Error('The test does not expect this call')
}

export const logDouble: BasicLogApi = {
  append: async (topic) => receiptOf(topic),
  appendAll: async (entries) => entries.map(({ topic }) => receiptOf(topic)),
  schedule: async () => undefined,
  unschedule: async () => undefined,
  scheduled: async () => [],
  runScheduled: unexpected,
  read: () => disposableReader([]),
  seek: async () => undefined,
  cursor: () => cursorDouble([]),
  consumer: unexpected,
  replayDeadLetters: async () => ({ count: 0, unknown: 0 }),
  settleDeadLetter: async () => false,
  describeConsumer: async () => ({ instances: 0, running: [], delayed: [] }),
  pauseConsumer: async () => undefined,
  resumeConsumer: async () => undefined,
  setHold: async (_topics, _consumer, hold) => hold,
  topics: async () => ['orders'],
  describe: async (topic) => ({ topic, createdAt: new Date(), first: undefined, last: { id: 1n, sequence: 1, time: new Date() }, count: 0, bytes: 0, retention: null }),
  histogram: async () => [{ start: new Date(), count: 1, bytes: 5 }],
  cursors: async () => [{ topic: 'orders', consumer: 'billing', id: 0n, sequence: 0, updatedAt: new Date(), lag: 0, hold: false, acknowledgedAhead: 0 }],
  projections: async () => [],
  reportProjection: async () => undefined,
  trim: async () => ({ count: 0, throughSequence: 0, heldBy: undefined }),
  redact: async () => ({ count: 0 }),
  waitForErasure: async () => undefined,
  setRetention: async () => undefined,
  deleteTopic: async () => undefined,
  history: unexpected,
  close: async () => undefined,
  [Symbol.asyncDispose]: async () => undefined,
}

export async function countNothing(): Promise<number> {
  const log: FoldLog = { read: () => plainReader([]) }
  return (await fold(log, 'orders', { initial: () => 0, evolve: (count) => count + 1 })).state
}
