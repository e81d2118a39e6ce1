import type { Clock } from '@goethe/core'
import type { Coordinator } from '../coordinator/coordinator.js'
import type { Effect } from '../replica/effect.js'
import type { Input } from '../replica/input.js'

/** Whether the coordinator carries out this member's requests. */
export interface CoordinatorStatus {
  /** Its name for people, such as `etcd`. */
  readonly name: string
  /** False after a failed request, until one succeeds. */
  readonly answers: boolean
  /** Milliseconds since it last answered, or since the start. */
  readonly silentMs: number
  /** Why the last request failed; undefined while it answers. */
  readonly reason: string | undefined
}

type Answer = Extract<Input, { type: 'record-read' | 'record-changed' }>

interface RecordAccessOptions {
  readonly coordinator: Coordinator
  readonly clock: Clock
  /** Monotonic milliseconds. */
  nowMs(): number
  /**
   * Called when the reason why the record cannot be read changes; undefined once it was read again.
   */
  onUnreadable?(reason: string | undefined): void
}

/**
 * Reads and changes the cluster's record, which names the leader and the in-sync members, in the coordinator. It turns
 * each result into an input for the replica's state machine, with the `ticket` of the request.
 */
export class RecordAccess {
  readonly #options: RecordAccessOptions
  #unreadable: string | undefined
  #answeredMs: number
  #failure: string | undefined

  constructor(options: RecordAccessOptions) {
    this.#options = options
    this.#answeredMs = options.nowMs()
  }

  get status(): CoordinatorStatus {
    const { coordinator, nowMs } = this.#options
    return {
      name: coordinator.name ?? 'the coordinator',
      answers: this.#failure === undefined,
      silentMs: nowMs() - this.#answeredMs,
      reason: this.#failure,
    }
  }

  async read(ticket: number): Promise<Answer> {
    try {
      const found = await this.#options.coordinator.read()
      this.#tell(undefined)
      this.#answered()
      return { type: 'record-read', ticket, result: { type: 'read', found } }
    } catch (error) {
      const reason = (error as Error).message
      this.#tell(reason)
      this.#failure = reason
      return { type: 'record-read', ticket, result: { type: 'failed', reason } }
    }
  }

  async change({
    ticket,
    token,
    record,
  }: Extract<Effect, { type: 'change-record' }>): Promise<Answer> {
    const { coordinator, clock } = this.#options
    const renewed = { ...record, renewTimeMs: Number(clock.now() / 1_000_000n) }
    const outcome = await coordinator.change(token, renewed)
    if ('cause' in outcome) this.#failure = reasonOf(outcome.cause)
    else this.#answered()
    return { type: 'record-changed', ticket, outcome }
  }

  #answered(): void {
    this.#answeredMs = this.#options.nowMs()
    this.#failure = undefined
  }

  #tell(reason: string | undefined): void {
    if (reason === this.#unreadable) return
    this.#unreadable = reason
    this.#options.onUnreadable?.(reason)
  }
}

function reasonOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause)
}
