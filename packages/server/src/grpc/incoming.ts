import type { Readable } from 'node:stream'
import { nextTurn } from '@goethe/core/internal/support'
import type { ReceivedMessage } from './received-message.js'

/**
 * Yields the messages of a stream as they arrive, until the caller ends the stream. It differs from the stream's own
 * iterator in two ways:
 *
 * - It rejects with the signal's reason as soon as the signal fires, even if no message arrives.
 * - Leaving the loop does not destroy the stream, so the caller still learns how the call ended.
 *
 * It decodes a message only when the loop asks for it. Before that, it calls `admit` with the estimated memory of the
 * decoded message, and `admit` may throw to refuse it.
 */
export async function* incoming<Message>(
  stream: Readable,
  signal: AbortSignal,
  admit?: (cost: number) => void,
): AsyncGenerator<Message, void, undefined> {
  let wake: () => void = () => undefined
  const onEvent = (): void => wake()
  for (const event of events) stream.on(event, onEvent)
  signal.addEventListener('abort', onEvent)
  try {
    for (;;) {
      signal.throwIfAborted()
      const message = stream.read() as ReceivedMessage<Message> | null
      if (message !== null) yield message.decode(admit)
      else if (stream.readableEnded || stream.destroyed) {
        // Until the end of this turn, a broken stream looks like one that the caller has ended.
        await nextTurn()
        signal.throwIfAborted()
        return
      } else {
        await new Promise<void>((resolve) => {
          wake = resolve
        })
      }
    }
  } finally {
    for (const event of events) stream.off(event, onEvent)
    signal.removeEventListener('abort', onEvent)
  }
}

const events = ['readable', 'end', 'close', 'error'] as const
