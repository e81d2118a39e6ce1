// Wrappers that forward each call. They both implement an interface and call it.
import type { CommittedEvent, ConsistencyOptions, CursorApi, CursorPosition, CursorReadOptions, CursorStart, DisposableReader, EventLogApi, EventOf, EventShape, ReadOptions, ReadTopics } from '@goethe/core'

export class ForwardingReader<Event> implements DisposableReader<Event> {
  constructor(private readonly inner: DisposableReader<Event>) {}

  [Symbol.asyncIterator](): AsyncIterableIterator<Event> {
    return this.inner[Symbol.asyncIterator]()
  }

  batches(): AsyncIterableIterator<Event[]> {
    return this.inner.batches()
  }

  toArray(): Promise<Event[]> {
    return this.inner.toArray()
  }

  close(): Promise<void> {
    return this.inner.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.inner[Symbol.asyncDispose]()
  }
}

export class ForwardingCursor implements CursorApi {
  constructor(private readonly inner: CursorApi) {}

  get topic(): string {
    return this.inner.topic
  }

  get consumer(): string {
    return this.inner.consumer
  }

  read(options?: CursorReadOptions): DisposableReader {
    return new ForwardingReader(this.inner.read(options))
  }

  commit(event: CommittedEvent): Promise<void> {
    return this.inner.commit(event)
  }

  seek(position: CursorStart): Promise<void> {
    return this.inner.seek(position)
  }

  lag(options?: ConsistencyOptions): Promise<number> {
    return this.inner.lag(options)
  }

  position(options?: ConsistencyOptions): Promise<CursorPosition | undefined> {
    return this.inner.position(options)
  }

  delete(): Promise<void> {
    return this.inner.delete()
  }
}

export function forwardingLog(inner: EventLogApi): EventLogApi {
  return {
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): DisposableReader<EventOf<Shape>> {
      return new ForwardingReader(inner.read<Shape>(topics, options))
    },
    cursor: (topics, name, options) => new ForwardingCursor(inner.cursor(topics, name, options)),
    append: (topic, payloads, options) => inner.append(topic, payloads, options),
    appendAll: (entries, options) => inner.appendAll(entries, options),
    schedule: (topic, event, options) => inner.schedule(topic, event, options),
    unschedule: (topic, key) => inner.unschedule(topic, key),
    scheduled: (topics, options) => inner.scheduled(topics, options),
    runScheduled: (topic, position) => inner.runScheduled(topic, position),
    seek: (topics, position, options) => inner.seek(topics, position, options),
    consumer: (topics, name, options) => inner.consumer(topics, name, options),
    replayDeadLetters: (topic, options) => inner.replayDeadLetters(topic, options),
    settleDeadLetter: (topic, id, action) => inner.settleDeadLetter(topic, id, action),
    describeConsumer: (topics, name, options) => inner.describeConsumer(topics, name, options),
    pauseConsumer: (topics, name) => inner.pauseConsumer(topics, name),
    resumeConsumer: (topics, name) => inner.resumeConsumer(topics, name),
    setHold: (topics, name, hold) => inner.setHold(topics, name, hold),
    topics: (options) => inner.topics(options),
    describe: (topic, options) => inner.describe(topic, options),
    histogram: (topics, options) => inner.histogram(topics, options),
    cursors: (options) => inner.cursors(options),
    projections: () => inner.projections(),
    reportProjection: (topics, name, report, options) => inner.reportProjection(topics, name, report, options),
    trim: (topic, options) => inner.trim(topic, options),
    redact: (topics, options) => inner.redact(topics, options),
    waitForErasure: (options) => inner.waitForErasure(options),
    setRetention: (topic, retention) => inner.setRetention(topic, retention),
    deleteTopic: (topic) => inner.deleteTopic(topic),
    history: (options) => inner.history(options),
    verify: (options) => inner.verify(options),
    exportTo: (sink, options) => inner.exportTo(sink, options),
    importFrom: (source, options) => inner.importFrom(source, options),
    close: () => inner.close(),
    [Symbol.asyncDispose]: () => inner[Symbol.asyncDispose](),
  }
}
