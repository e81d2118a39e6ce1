import type { LocalClient } from '@goethe/client/local'
import {
  ArgumentError,
  EventLog,
  type EventLogApi,
  type Receipt,
  type RedactOptions,
  type Retention,
  type TopicSelector,
} from '@goethe/core'
import { erasing } from '@goethe/core/internal/decide'
import { shareRetentions } from '@goethe/core/internal/removal'
import { KeepAlive } from './keep-alive.js'
import { type SharedLogOptions, inheritedOptions, unmetOptions } from './options.js'
import type { Participant } from './participant.js'
import { warn } from './warn.js'

/**
 * A log whose directory several processes use. Its methods work in each of them, and go on when the owner
 * changes. In a process that does not own the directory, they can also reject with the errors of a client.
 */
export interface SharedLog extends EventLogApi {
  /** Identifies the log; it never changes. */
  readonly id: string
  /** True while this process owns the directory. */
  readonly isOwner: boolean
}

/** Methods of an embedded log that are not part of `EventLogApi`, or that the class below has itself. */
const notForwarded = new Set([
  'constructor',
  'appendDue',
  'close',
  'confirm',
  'enforceRetention',
  'status',
])

// oxlint-disable-next-line typescript/no-unsafe-declaration-merging -- the static block defines them
export interface ForwardingLog extends Omit<EventLogApi, 'close' | typeof Symbol.asyncDispose> {}

/** Passes each call to the log itself if this process owns it, and otherwise to a client of the owner. */
// oxlint-disable-next-line typescript/no-unsafe-declaration-merging -- the static block defines the merged methods
export class ForwardingLog implements SharedLog {
  /** This process's part in the sharing: it owns the directory, or finds the process that does. */
  readonly #participant: Participant
  /** What this process has asked for. */
  readonly #options: SharedLogOptions
  readonly #keepAlive = new KeepAlive((error) => this.#participant.explain(error))
  readonly #retentions = shareRetentions(this)
  readonly #warned = new Set<string>()
  #id = ''
  #client: LocalClient | undefined
  #closing: Promise<void> | undefined

  static {
    for (const name of Object.getOwnPropertyNames(EventLog.prototype)) {
      const { value: method } = Object.getOwnPropertyDescriptor(EventLog.prototype, name)!
      if (notForwarded.has(name) || typeof method !== 'function') continue
      // `decide` must not keep using states that an erasure has made wrong, so `erasing` drops them when the call ends.
      const erases = name === 'redact' || name === 'deleteTopic'
      const value = function (this: ForwardingLog, ...args: unknown[]): unknown {
        let result = this.#forward(name, args)
        if (name === 'setRetention' || name === 'deleteTopic') {
          const retention = name === 'setRetention' ? (args[1] as Retention | null) : null
          const note = (): void => this.#retentions.note(args[0] as string, retention)
          result = (result as Promise<void>).then(note)
        }
        if (!erases || (args[1] as RedactOptions | undefined)?.dryRun) return result
        return erasing(this, args[0] as TopicSelector, result as Promise<unknown>)
      }
      Object.defineProperty(this.prototype, name, { value, writable: true, configurable: true })
    }
  }

  private constructor(participant: Participant) {
    this.#participant = participant
    this.#options = participant.options
    participant.beforeStepDown = () => this.#connect()
  }

  /** Closes the participant if it rejects. */
  static async open(participant: Participant): Promise<ForwardingLog> {
    const log = new ForwardingLog(participant)
    try {
      log.#id = participant.owner?.log.id ?? (await log.#compareOptions('first'))
    } catch (error) {
      await log.close()
      throw error
    }
    return log
  }

  get id(): string {
    return this.#id
  }

  get isOwner(): boolean {
    return this.#participant.owner !== undefined && this.#closing === undefined
  }

  /** The command line reads the limit that a tool has inherited from the owner. Undefined means the default. */
  get eventBytesMax(): number | undefined {
    return this.#participant.options.eventBytesMax
  }

  close(): Promise<void> {
    this.#closing ??= this.#keepAlive.until(this.#close()).finally(() => this.#keepAlive.close())
    return this.#closing
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #close(): Promise<void> {
    try {
      // The client goes first, because its last appends may need this process as their owner.
      if (this.#client !== undefined) await erasing(this, '*', this.#client.close())
    } finally {
      await this.#participant.close()
    }
  }

  #forward(name: string, args: unknown[]): unknown {
    const client = this.#client
    const { owner } = this.#participant
    // After a takeover, calls must not overtake those that are still on their way through the socket.
    const isDirect = client === undefined || (client.isQuiet && this.#closing === undefined)
    if (owner !== undefined && isDirect) return this.#keepAlive.call(owner.log, name, args)
    const result: unknown = Reflect.apply(Reflect.get(client!, name), client, args)
    if (name !== 'append' && name !== 'appendAll') return result
    return (result as Promise<Receipt | Receipt[]>).then(this.#participant.seen.noteReceipts)
  }

  /** A process that owns the directory from the start never loads the client. */
  async #connect(): Promise<LocalClient> {
    const { connectLocal } = await import('@goethe/client/local')
    if (this.#client !== undefined) return this.#client
    const participant = this.#participant
    const name = `The owner of the log in ${participant.directory}`
    const isHere = (): boolean => participant.owner !== undefined
    const server = {
      name,
      isHere,
      handlers: participant.handlers,
      locate: () => participant.locate(),
    }
    const client = connectLocal(server, participant.token)
    client.on('reconnect', () => void this.#compareOptions('later').catch(() => undefined))
    if (this.#closing !== undefined) void client.close()
    return (this.#client = client)
  }

  /** Compares the options of the owner with those of this process. Resolves with the id of the log. */
  async #compareOptions(which: 'first' | 'later'): Promise<string> {
    const status = await (this.#client ?? (await this.#connect())).status()
    const { directory } = this.#participant
    this.#participant.options = inheritedOptions(this.#options, status)
    for (const [option, values] of unmetOptions(this.#options, status)) {
      const message = `Another process owns ${directory}, so its options apply: '${option}' is ${values}. Pass the same options in all processes`
      if (option === 'durability' && which === 'first') throw new ArgumentError(message)
      if (!this.#warned.has(message)) warn(message)
      this.#warned.add(message)
    }
    if (which === 'first') this.#participant.accept(status)
    return status.logId
  }
}
