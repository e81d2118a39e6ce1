import type {
  AppendAllOptions,
  AppendEntry,
  AppendOptions,
  ByteSink,
  ConsistencyOptions,
  ConsumerOptions,
  CursorDescription,
  EventOf,
  EventShape,
  ExportOptions,
  GoetheError,
  HistogramBucket,
  HistogramOptions,
  ImportOptions,
  LogEvent,
  LogStatus,
  OwnCursorsOptions,
  OwnDeleteOptions,
  OwnErasureOptions,
  NewEvent,
  Payload,
  Position,
  ReadOptions,
  Receipt,
  RedactOptions,
  RedactResult,
  OwnReplayOptions,
  ReplayResult,
  Retention,
  SeekOptions,
  TopicDescription,
  TopicSelector,
  TopicsOptions,
  TransferResult,
  TrimOptions,
  TrimResult,
  VerifyOptions,
  VerifyStep,
} from '@goethe/core'
import type {
  BlockReader,
  ServedConsumer,
  ServedCursor,
  ServedCursorOptions,
  ServedLog,
} from './served-log.js'

export interface ReopenableLogOptions {
  id(): string
  /** Returns the current log. Throws if there is none. */
  current(): ServedLog
  /** Returns why the log accepts no writes at the moment. */
  refusal(): GoetheError | undefined
  /**
   * Returns why the log accepts no appends at the moment. It may still accept writes that free
   * space.
   */
  appendRefusal(): GoetheError | undefined
  /** Default: waits for the current log alone. */
  waitForErasure?(options?: OwnErasureOptions): Promise<void>
  close(): Promise<void>
}

/**
 * Passes every call to the current log, and refuses writes at once if that log cannot execute them.
 */
export class ReopenableLog implements ServedLog {
  readonly #options: ReopenableLogOptions

  constructor(options: ReopenableLogOptions) {
    this.#options = options
  }

  get id(): string {
    return this.#options.id()
  }

  append(
    topic: string,
    events: Payload | NewEvent | readonly (Payload | NewEvent)[],
    options?: AppendOptions,
  ): Promise<Receipt> {
    const refusal = this.#options.appendRefusal()
    if (refusal !== undefined) return Promise.reject(refusal)
    return this.#options.current().append(topic, events, options)
  }

  appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]> {
    const refusal = this.#options.appendRefusal()
    if (refusal !== undefined) return Promise.reject(refusal)
    return this.#options.current().appendAll(entries, options)
  }

  async importFrom(
    source: AsyncIterable<Uint8Array>,
    options?: ImportOptions,
  ): Promise<TransferResult> {
    const refusal = this.#options.appendRefusal()
    if (refusal !== undefined) throw refusal
    return this.#options.current().importFrom(source, options)
  }

  read<Shape extends EventShape = never>(
    topics: TopicSelector,
    options?: ReadOptions,
  ): BlockReader<EventOf<Shape>> {
    return this.#options.current().read<Shape>(topics, options)
  }

  async seek(
    topic: string,
    position: Position,
    options?: SeekOptions,
  ): Promise<LogEvent | undefined> {
    return this.#options.current().seek(topic, position, options)
  }

  cursor(topics: TopicSelector, consumer: string, options?: ServedCursorOptions): ServedCursor {
    return this.#options.current().cursor(topics, consumer, options)
  }

  consumer(topics: TopicSelector, consumer: string, options?: ConsumerOptions): ServedConsumer {
    return this.#options.current().consumer(topics, consumer, options)
  }

  async topics(options?: TopicsOptions): Promise<string[]> {
    return this.#options.current().topics(options)
  }

  async describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription> {
    return this.#options.current().describe(topic, options)
  }

  async histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]> {
    return this.#options.current().histogram(topics, options)
  }

  async cursors(options?: OwnCursorsOptions): Promise<CursorDescription[]> {
    return this.#options.current().cursors(options)
  }

  async trim(topic: string, options: TrimOptions): Promise<TrimResult> {
    this.#assertWritable()
    return this.#options.current().trim(topic, options)
  }

  async replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult> {
    this.#assertWritable()
    return this.#options.current().replayDeadLetters(topic, options)
  }

  async redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult> {
    this.#assertWritable()
    return this.#options.current().redact(topics, options)
  }

  async waitForErasure(options?: OwnErasureOptions): Promise<void> {
    return (
      this.#options.waitForErasure?.(options) ?? this.#options.current().waitForErasure(options)
    )
  }

  async setRetention(topic: string, retention: Retention | null): Promise<void> {
    this.#assertWritable()
    return this.#options.current().setRetention(topic, retention)
  }

  async deleteTopic(topic: string, options?: OwnDeleteOptions): Promise<void> {
    this.#assertWritable()
    return this.#options.current().deleteTopic(topic, options)
  }

  verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep> {
    return this.#options.current().verify(options)
  }

  async exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult> {
    return this.#options.current().exportTo(sink, options)
  }

  async confirm(): Promise<void> {
    return this.#options.current().confirm()
  }

  status(): LogStatus {
    const status = this.#options.current().status()
    return { ...status, writable: status.writable && this.#options.appendRefusal() === undefined }
  }

  close(): Promise<void> {
    return this.#options.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  #assertWritable(): void {
    const refusal = this.#options.refusal()
    if (refusal !== undefined) throw refusal
  }
}
