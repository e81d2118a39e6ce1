import type { ForwardTarget, Forwarder } from '@goethe/cluster/serving'
import {
  type AbortSignalLike,
  type AppendAllOptions,
  type AppendEntry,
  type AppendOptions,
  type CursorDescription,
  type NewEvent,
  type OwnCursorsOptions,
  type Payload,
  type ReadTopics,
  type Receipt,
  isGoetheError,
} from '@goethe/core'
import {
  CursorShell,
  checkAppend,
  checkAppendAll,
  checkOptions,
  checkSignal,
  nameBytes,
} from '@goethe/core/contract'
import {
  type ArgumentsOf,
  type Method,
  type OperationName,
  type ResultOf,
  type SentAppend,
  appendAllMethod,
  appendToSend,
  eventLogMethods as methods,
  explainRefusal,
  operationFor,
  operations,
  receiptFromMessage,
  sendOperation,
} from '@goethe/protocol'
import { ReopenableLog, type ReopenableLogOptions } from '../store/reopenable-log.js'
import type { ServedCursor, ServedCursorOptions } from '../store/served-log.js'
import { withWorkers } from './cursors-with-workers.js'
import { forwardingCursor } from './forwarding-cursor.js'

/**
 * The log of a member that forwards writes to the leader: appends, changes of cursors, and
 * the operations that write. Other calls work as in `ReopenableLog`. Clients must send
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
    return this.#forwarder.whenLed(
      async (target) => {
        if (target === undefined) return super.append(topic, events, options)
        nameBytes('topic', topic)
        const part = checkAppend(topic, events, options)
        if (signal !== undefined) checkSignal(signal)
        const sent = appendToSend(part)
        return this.#forward(target, methods.append, sent, [sent], signal)
      },
      signal,
      [topic],
    )
  }

  override async appendAll(
    entries: readonly AppendEntry[],
    options?: AppendAllOptions,
  ): Promise<Receipt[]> {
    const { signal } = options ?? {}
    return this.#forwarder.whenLed(
      async (target) => {
        if (target === undefined) return super.appendAll(entries, options)
        checkSignal(signal)
        const sent = checkAppendAll(entries, options).map(appendToSend)
        const { receipts } = await this.#forward(target, appendAllMethod, sent, sent, signal)
        return receipts.map(receiptFromMessage)
      },
      signal,
      topicsOf(entries),
    )
  }

  override cursor(
    topics: ReadTopics,
    consumer: string,
    options?: ServedCursorOptions,
  ): ServedCursor {
    checkOptions(options, ['match', 'hold', 'session', 'point'])
    const context = {
      forwarder: this.#forwarder,
      own: (session?: number) => super.cursor(topics, consumer, { ...options, session }),
      read: this.read.bind(this),
    }
    return new CursorShell(topics, consumer, options, (cursor) => forwardingCursor(context, cursor))
  }

  override readonly cursors = async (
    options: OwnCursorsOptions = {},
  ): Promise<CursorDescription[]> =>
    withWorkers(await this.operate('cursors', [options]), options, this.#forwarder)

  protected override async operate<Name extends OperationName>(
    name: Name,
    args: ArgumentsOf<Name>,
  ): Promise<ResultOf<Name>> {
    const operation = operationFor(name, args)
    // Only the leader knows which projections run, but each member knows the rest.
    if (name === 'projections') return this.#preferLeader(name, args)
    if (operation.kind === 'read') return super.operate(name, args)
    const request = operation.request(...args)
    return this.#forwarder.whenLed((target) => {
      if (target === undefined) return super.operate(name, args)
      const send = this.#forwarder.to(target)
      return sendOperation(operation, request, send, leaderOf(target), { log: this, args })
    })
  }

  /** Answers by itself if the leader does not. */
  async #preferLeader<Name extends OperationName>(
    name: Name,
    args: ArgumentsOf<Name>,
  ): Promise<ResultOf<Name>> {
    const operation = operations[name]
    const answer = await this.#forwarder.tryLeader((send) =>
      sendOperation(operation, operation.request(...args), send),
    )
    return answer ?? super.operate(name, args)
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
      throw explainRefusal(error, appends, leaderOf(target))
    }
  }
}

/** The entries are not checked yet. */
function topicsOf(entries: readonly AppendEntry[]): string[] {
  return Array.isArray(entries)
    ? Array.from(entries, (entry?: AppendEntry) => entry?.topic ?? '')
    : []
}

/** Names the leader at the start of a sentence. */
function leaderOf({ leader }: ForwardTarget): string {
  return `The leader, ${leader},`
}
