import {
  type AbortSignalLike,
  type AppendAllOptions,
  type AppendEntry,
  type AppendOptions,
  type NewEvent,
  type Payload,
  type Receipt,
  type Retention,
  type TopicSelector,
  type TrimOptions,
  type TrimResult,
  isGoetheError,
  type RedactOptions,
  type RedactResult,
  type OwnDeleteOptions,
  type OwnReplayOptions,
  type ReplayResult,
} from '@goethe/core'
import {
  checkAppend,
  checkAppendAll,
  checkOptions,
  checkSignal,
  nameBytes,
} from '@goethe/core/contract'
import {
  type Method,
  type SentAppend,
  appendAllMethod,
  appendToSend,
  eventLogMethods as methods,
  explainRefusal,
  receiptFromMessage,
  trimFromMessage,
  deleteTopicRequest,
  setRetentionRequest,
  redactEventsRequest,
  replayDeadLettersRequest,
  replayFromMessage,
  throwRedactError,
  trimTopicRequest,
} from '@goethe/protocol'
import { ReopenableLog, type ReopenableLogOptions } from '../store/reopenable-log.js'
import type { ServedCursor, ServedCursorOptions } from '../store/served-log.js'
import type { ForwardTarget, Forwarder } from './forwarder.js'
import { ForwardingCursor } from './forwarding-cursor.js'

/**
 * The log of a member that forwards writes to the leader: appends, changes of cursors, and
 * setRetention, trim and deleteTopic. Other calls work as in `ReopenableLog`. Clients must send
 * consumers and imports to the leader themselves.
 */
export class ForwardingLog extends ReopenableLog {
  readonly #forwarder: Forwarder

  constructor(options: ReopenableLogOptions, forwarder: Forwarder) {
    super(options)
    this.#forwarder = forwarder
  }

  override async append(
    topic: string,
    events: Payload | NewEvent | readonly (Payload | NewEvent)[],
    options?: AppendOptions,
  ): Promise<Receipt> {
    const { signal } = options ?? {}
    return this.#forwarder.whenLed(async (target) => {
      if (target === undefined) return super.append(topic, events, options)
      nameBytes('topic', topic)
      const part = checkAppend(topic, events, options)
      if (signal !== undefined) checkSignal(signal)
      const sent = appendToSend(part)
      return this.#forward(target, methods.append, sent, [sent], signal)
    }, signal)
  }

  override async appendAll(
    entries: readonly AppendEntry[],
    options?: AppendAllOptions,
  ): Promise<Receipt[]> {
    const { signal } = options ?? {}
    return this.#forwarder.whenLed(async (target) => {
      if (target === undefined) return super.appendAll(entries, options)
      checkOptions(options, ['signal'])
      checkSignal(signal)
      const sent = checkAppendAll(entries).map(appendToSend)
      const { receipts } = await this.#forward(target, appendAllMethod, sent, sent, signal)
      return receipts.map(receiptFromMessage)
    }, signal)
  }

  override cursor(
    topics: TopicSelector,
    consumer: string,
    options?: ServedCursorOptions,
  ): ServedCursor {
    return new ForwardingCursor(topics, consumer, options, {
      forwarder: this.#forwarder,
      own: (session) => super.cursor(topics, consumer, { ...options, session }),
      read: (selected, readOptions) => super.read(selected, readOptions),
    })
  }

  override async trim(topic: string, options: TrimOptions): Promise<TrimResult> {
    const request = trimTopicRequest(topic, options)
    return this.#forwarder.whenLed(async (target) =>
      target === undefined
        ? super.trim(topic, options)
        : trimFromMessage(await this.#forwarder.carry(target, methods.trimTopic, request)),
    )
  }

  override async replayDeadLetters(
    topic: string,
    options?: OwnReplayOptions,
  ): Promise<ReplayResult> {
    const request = replayDeadLettersRequest(topic, options)
    return this.#forwarder.whenLed(async (target) => {
      if (target === undefined) return super.replayDeadLetters(topic, options)
      return replayFromMessage(
        await this.#forwarder.carry(target, methods.replayDeadLetters, request),
      )
    })
  }

  override async redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult> {
    const request = redactEventsRequest(topics, options)
    return this.#forwarder.whenLed(async (target) => {
      if (target === undefined) return super.redact(topics, options)
      const { count } = await this.#forwarder
        .carry(target, methods.redactEvents, request)
        .catch((error: unknown) => throwRedactError(error, `The leader, ${target.leader},`))
      return { count: Number(count) }
    })
  }

  override async setRetention(topic: string, retention: Retention | null): Promise<void> {
    const request = setRetentionRequest(topic, retention)
    await this.#forwarder.whenLed(async (target) => {
      if (target === undefined) return super.setRetention(topic, retention)
      await this.#forwarder.carry(target, methods.setRetention, request)
    })
  }

  override async deleteTopic(topic: string, options?: OwnDeleteOptions): Promise<void> {
    // Requests cannot carry the condition, so this refuses it and names the leader.
    if (options?.lastId !== undefined) return super.deleteTopic(topic, options)
    const request = deleteTopicRequest(topic)
    await this.#forwarder.whenLed(async (target) => {
      if (target === undefined) return super.deleteTopic(topic)
      await this.#forwarder.carry(target, methods.deleteTopic, request)
    })
  }

  /** Forwards appends, and explains the refusal of a leader that runs an earlier version. */
  async #forward<Request, Response>(
    target: ForwardTarget,
    method: Method<Request, Response>,
    request: Request,
    appends: readonly SentAppend[],
    signal: AbortSignalLike | undefined,
  ): Promise<Response> {
    try {
      return await this.#forwarder.carry(target, method, request, signal)
    } catch (error) {
      if (!isGoetheError(error)) throw error
      throw explainRefusal(error, appends, `The leader, ${target.leader},`)
    }
  }
}
