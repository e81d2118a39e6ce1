/** Tells the consumer that a run does not hang. Each extension of a delivery costs the log a write. */
import { type Delivery, systemClock } from '@goethe/core'
import { handlerTimeoutMsDefault } from '@goethe/core/internal/basics'
import type { Host } from '../execution/execution.js'
import type { RunWriter } from '../execution/run-writer.js'
import { extensionIntervalMs, extensionIntervalShare } from '../tuning.js'

/** Quick steps share one extension. Their time counts by both clocks, because a test may move only that of the log. */
export function keepingAlive(
  delivery: Delivery,
  writer: RunWriter,
  handlerTimeoutMs = handlerTimeoutMsDefault,
): Pick<Host, 'keepAlive' | 'keepAliveFor' | 'onWrite'> {
  const intervalMs = Math.min(extensionIntervalMs, handlerTimeoutMs * extensionIntervalShare)
  const now = (): { realMs: number; logMs: number } => ({
    realMs: performance.now(),
    logMs: Number(writer.view.fence / 1_000_000n),
  })
  let last = now()
  const keepAlive = (): void => {
    last = now()
    try {
      delivery.extend()
    } catch {
      // The delivery is over, and its signal tells the execution.
    }
  }
  const onWrite = (): void => {
    const { realMs, logMs } = now()
    if (Math.max(realMs - last.realMs, logMs - last.logMs) >= intervalMs) keepAlive()
  }
  const keepAliveFor = (timeoutMs: number): (() => void) => {
    let cancelTimer: (() => void) | undefined
    const extendLater = (): void => {
      const extend = (): void => {
        keepAlive()
        if (!delivery.signal.aborted) extendLater()
      }
      cancelTimer = systemClock().setTimer(
        extend,
        Math.min(extensionIntervalMs, handlerTimeoutMs / 3),
        'background',
      )
    }
    // A shorter timeout fits into the time that the last extension has given.
    if (timeoutMs > handlerTimeoutMs / 2) extendLater()
    return () => cancelTimer?.()
  }
  return { keepAlive, keepAliveFor, onWrite }
}
