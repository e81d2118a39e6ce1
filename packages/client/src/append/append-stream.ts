/**
 * One stream of appends: many appends in one message, many messages in flight, answers in the same
 * order. The client sends nothing before the server has told its size limit for messages. It ends
 * an idle stream, because an open one would keep the server from closing the connection.
 */
import type { GoetheError } from '@goethe/core'
import { type AppendOutcome, type StreamedAppend, messageBytesHeader } from '@goethe/protocol'
import type { SharedStream } from '../connection/calls.js'
import { errorOf } from '../connection/failures.js'
import type { SetBusy } from '../connection/process-hold.js'
import type { CheckedConnectOptions } from '../options.js'

export type AppendCall = SharedStream<readonly StreamedAppend[], readonly AppendOutcome[]>

/** How a stream ended. */
export interface StreamEnd {
  /** True if the server answered, and did not refuse the appends for a retry. */
  readonly answered: boolean
  readonly error: GoetheError | undefined
}

interface AppendStreamEvents {
  /** Called when the server has told its size limit for messages, in bytes. */
  onReady(bytesMax: number): void
  /**
   * Handles answers. Returns the error after which the server accepts nothing more on this stream,
   * if there is one.
   */
  onOutcomes(outcomes: readonly AppendOutcome[]): GoetheError | undefined
  /** True while no caller waits for an answer. */
  isIdle(): boolean
}

/** Time for the server to end the stream after it has answered everything. */
const endTimeoutMs = 1000

export class AppendStream {
  /** How it ended; never rejects. */
  readonly ended: Promise<StreamEnd>
  readonly #call: AppendCall['call']
  readonly #setBusy: SetBusy
  readonly #options: CheckedConnectOptions
  readonly #events: AppendStreamEvents
  #bytesMax = 0
  #answeredAt: number
  /** Time since which the server owes an answer; undefined if it owes none. */
  #askedAt: number | undefined
  #answered = false
  #refusal: GoetheError | undefined
  #usable = true
  /** True once `close` of the client waits for the end. */
  #isAwaited = false
  #stopIdling: (() => void) | undefined

  constructor(
    { call, setBusy }: AppendCall,
    options: CheckedConnectOptions,
    events: AppendStreamEvents,
  ) {
    this.#call = call
    this.#setBusy = setBusy
    this.#options = options
    this.#events = events
    this.#answeredAt = options.nowMs()
    this.#askedAt = this.#answeredAt
    call.on('metadata', (metadata) => {
      const [bytes] = metadata.get(messageBytesHeader)
      this.#askedAt = undefined
      this.#bytesMax = bytes === undefined ? Infinity : Number(bytes)
      events.onReady(this.#bytesMax)
    })
    call.on('data', (outcomes: readonly AppendOutcome[]) => {
      this.#onOutcomes(outcomes)
    })
    this.ended = new Promise((resolve) => {
      call.on('error', (failure) => {
        resolve(this.#onEnd(errorOf(failure)))
      })
      call.on('end', () => {
        resolve(this.#onEnd(undefined))
      })
    })
    this.#watchIdling()
  }

  /** False if the stream accepts no more appends; then they need another one. */
  get usable(): boolean {
    return this.#usable
  }

  /** Largest message that the server accepts, in bytes; 0 until it has told its limit. */
  get bytesMax(): number {
    return this.#bytesMax
  }

  /** Time of the server's last message, or of the stream's start, on the connection's clock. */
  get answeredAt(): number {
    return this.#answeredAt
  }

  /** How long the server has owed an answer, in milliseconds. */
  get lateMs(): number {
    return this.#askedAt === undefined ? 0 : this.#options.nowMs() - this.#askedAt
  }

  /** Call it when callers have come or gone. The stream keeps the process alive only for them. */
  noteCallers(): void {
    this.#setBusy(this.#isAwaited || !this.#events.isIdle())
  }

  write(parts: readonly StreamedAppend[]): void {
    this.#askedAt ??= this.#options.nowMs()
    this.#call.write(parts)
  }

  cancel(): void {
    this.#call.cancel()
  }

  /**
   * Ends the stream, and cancels it if the server does not end it in time. The returned function
   * stops that timer.
   */
  end(kind?: 'background'): () => void {
    this.#stopAccepting()
    this.#isAwaited = kind !== 'background'
    this.noteCallers()
    this.#call.end()
    return this.#options.clock.setTimer(
      () => {
        this.cancel()
      },
      endTimeoutMs,
      kind,
    )
  }

  #onOutcomes(outcomes: readonly AppendOutcome[]): void {
    if (this.#refusal !== undefined) return
    this.#answered = true
    this.#answeredAt = this.#options.nowMs()
    this.#refusal = this.#events.onOutcomes(outcomes)
    this.#askedAt = this.#events.isIdle() ? undefined : this.#answeredAt
    if (this.#refusal === undefined) return
    this.#stopAccepting()
    this.cancel()
  }

  #onEnd(error: GoetheError | undefined): StreamEnd {
    this.#stopAccepting()
    const refusal = this.#refusal
    return { answered: this.#answered && refusal === undefined, error: refusal ?? error }
  }

  #stopAccepting(): void {
    this.#usable = false
    this.#stopIdling?.()
    this.#stopIdling = undefined
  }

  #watchIdling(): void {
    const answeredAt = this.#answeredAt
    this.#stopIdling = this.#options.clock.setTimer(
      () => {
        if (this.#events.isIdle() && this.#answeredAt === answeredAt) this.end('background')
        else this.#watchIdling()
      },
      this.#options.idleMs,
      'background',
    )
  }
}
