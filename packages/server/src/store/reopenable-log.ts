/**
 * A stable object in front of a log that the server can replace, as it does after a failed write. The services keep
 * this object, and each call goes to the log that is open at that moment.
 */
import type {
  AppendAllOptions,
  AppendEntry,
  AppendOptions,
  ByteSink,
  ConsumerOptions,
  EventOf,
  EventShape,
  ExportOptions,
  GoetheError,
  ImportOptions,
  LogBucket,
  LogStatus,
  NewEvent,
  OwnErasureOptions,
  Payload,
  ReadOptions,
  ReadTopics,
  Receipt,
  ScheduleOptions,
  TransferResult,
  VerifyOptions,
  VerifyStep,
} from '@goethe/core'
import { optionsToSchedule } from '@goethe/core/internal/append'
import {
  type ArgumentsOf,
  type OperationName,
  type ResultOf,
  callOperation,
  operations,
} from '@goethe/protocol'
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

// oxlint-disable-next-line typescript/no-unsafe-declaration-merging -- the static block defines them
export interface ReopenableLog extends Pick<ServedLog, OperationName> {}

/**
 * Passes every call to the current log, and refuses writes at once if that log cannot execute them.
 */
// oxlint-disable-next-line typescript/no-unsafe-declaration-merging -- the static block defines the merged methods
export class ReopenableLog implements ServedLog {
  readonly #options: ReopenableLogOptions

  static {
    for (const { name } of Object.values(operations)) {
      const value = function (this: ReopenableLog, ...args: ArgumentsOf<typeof name>) {
        return this.operate(name, args)
      }
      Object.defineProperty(this.prototype, name, { value, writable: true, configurable: true })
    }
  }

  constructor(options: ReopenableLogOptions) {
    this.#options = options
  }

  get id(): string {
    return this.#options.id()
  }

  get bucket(): LogBucket | undefined {
    return this.#options.current().bucket
  }

  append(
    topic: string,
    events: Payload | NewEvent | readonly (Payload | NewEvent)[],
    options?: AppendOptions,
  ): Promise<Receipt> {
    const refusal = onlyUnschedules(events, options)
      ? this.#options.refusal()
      : this.#options.appendRefusal()
    if (refusal !== undefined) return Promise.reject(refusal)
    return this.#options.current().append(topic, events, options)
  }

  appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]> {
    const refusal = this.#options.appendRefusal()
    if (refusal !== undefined) return Promise.reject(refusal)
    return this.#options.current().appendAll(entries, options)
  }

  async schedule(
    topic: string,
    event: Payload | NewEvent,
    options: ScheduleOptions,
  ): Promise<void> {
    await this.append(topic, [], optionsToSchedule(event, options))
  }

  async unschedule(topic: string, key: string): Promise<void> {
    await this.append(topic, [], { unschedule: [{ key }] })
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
    topics: ReadTopics,
    options?: ReadOptions,
  ): BlockReader<EventOf<Shape>> {
    return this.#options.current().read<Shape>(topics, options)
  }

  cursor(topics: ReadTopics, consumer: string, options?: ServedCursorOptions): ServedCursor {
    return this.#options.current().cursor(topics, consumer, options)
  }

  consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): ServedConsumer {
    return this.#options.current().consumer(topics, consumer, options)
  }

  async waitForErasure(options?: OwnErasureOptions): Promise<void> {
    return (
      this.#options.waitForErasure?.(options) ?? this.#options.current().waitForErasure(options)
    )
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

  /** Executes each method of the table `operations`. */
  protected async operate<Name extends OperationName>(
    name: Name,
    args: ArgumentsOf<Name>,
  ): Promise<ResultOf<Name>> {
    const refusal = this.#refusal(name)
    if (refusal !== undefined) throw refusal
    return callOperation(this.#options.current(), name, args)
  }

  #refusal(name: OperationName): GoetheError | undefined {
    const { kind } = operations[name]
    if (kind === 'read') return undefined
    return kind === 'append' ? this.#options.appendRefusal() : this.#options.refusal()
  }
}

/** Such an append adds no data, so a full disk does not stop it. */
function onlyUnschedules(events: unknown, options: AppendOptions | undefined): boolean {
  if (options?.unschedule === undefined || options.schedule?.length) return false
  return Array.isArray(events) && events.length === 0
}
