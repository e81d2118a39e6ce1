/** A program that starts a consumer from 'end' or from a time, and then appends, must get its own event. */
import type { Clock, Position } from '@goethe/core'
import { isDate } from '@goethe/core/internal/support'
import type { AppendGate } from '../connection/append-gate.js'

/** A consumer that has a position already may be neither idle nor get an event, for example during a pause. */
const delayMsMax = 1000

export class StartAtEnd {
  readonly #gate: AppendGate
  readonly #clock: Clock
  readonly #untilIdle: (signal: AbortSignal) => Promise<void>
  #isDue: boolean

  constructor(
    from: Position | undefined,
    { gate, options }: { readonly gate: AppendGate; readonly options: { readonly clock: Clock } },
    untilIdle: (signal: AbortSignal) => Promise<void>,
  ) {
    this.#isDue = from === 'end' || isDate(from)
    this.#gate = gate
    this.#clock = options.clock
    this.#untilIdle = untilIdle
  }

  /**
   * Takes each request for a delivery, and returns it. The first one delays the client's appends until the consumer has
   * its position. A server shows that in two ways: it delivers an event, or it answers that the consumer is idle.
   */
  watch<Next>(request: Promise<Next>): Promise<Next> {
    if (!this.#isDue) return request
    this.#isDue = false
    const asking = new AbortController()
    const openGate = this.#gate.delayAppends()
    const end = (): void => {
      stopTimer()
      asking.abort()
      openGate()
    }
    const stopTimer = this.#clock.setTimer(end, delayMsMax, 'background')
    Promise.race([request, this.#untilIdle(asking.signal)]).then(end, end)
    return request
  }
}
