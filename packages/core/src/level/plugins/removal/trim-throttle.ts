import { type Clock, elapsedMsOf } from '../../../contract/clock.js'
import { StepPauses } from '../step-pauses.js'

const sliceBytes = 1024 * 1024

/** A pause takes this many times as long as the slice before it. */
const pauseFactor = 5
const pauseMsMax = 100

/**
 * A trim reads what it removes, to count its bytes. That competes with appends for the disk and the event
 * loop, so the trim pauses while there are any. It stays twice as fast as they are, or retention would fall
 * behind.
 */
export class TrimThrottle {
  readonly #pauses: StepPauses
  readonly #elapsedMs: () => number
  readonly #appendedBytes: () => number
  #slice = { begunMs: 0, bytes: 0, appended: 0 }
  /** Bytes to read without a pause, for what was appended meanwhile. */
  #owedBytes = 0

  /** `appendedBytes` counts since the log was opened. */
  constructor(clock: Clock, appendedBytes: () => number) {
    this.#pauses = new StepPauses(clock)
    this.#elapsedMs = elapsedMsOf(clock)
    this.#appendedBytes = appendedBytes
  }

  /** Call this before each step of a trim. */
  begin(): void {
    this.#slice = { begunMs: this.#elapsedMs(), bytes: 0, appended: this.#appendedBytes() }
    this.#owedBytes = 0
  }

  async afterRead(bytes: number): Promise<void> {
    const slice = this.#slice
    slice.bytes += bytes
    if (slice.bytes < sliceBytes) return
    const appended = this.#appendedBytes()
    this.#owedBytes = Math.max(this.#owedBytes + 2 * (appended - slice.appended) - slice.bytes, 0)
    if (appended > slice.appended && this.#owedBytes === 0) {
      const pauseMs = Math.round((this.#elapsedMs() - slice.begunMs) * pauseFactor)
      await this.#pauses.pause(Math.min(pauseMs, pauseMsMax))
    }
    this.#slice = { begunMs: this.#elapsedMs(), bytes: 0, appended }
  }

  /** Leaves out all pauses from now on. */
  end(): void {
    this.#pauses.end()
  }
}
