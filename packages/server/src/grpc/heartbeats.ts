/** Shows a caller behind a gateway that the server still serves its stream. */
import type { Metadata } from '@grpc/grpc-js'
import type { Clock } from '@goethe/core'
import { heartbeatsHeader } from '@goethe/protocol'
import type { OutgoingStream } from './grpc-stream.js'

interface Heartbeat {
  clock: Clock
  intervalMs: number
  /** The empty message of the stream. */
  message: object
}

/** Sends heartbeats if the caller wants them, and announces them in `headers`. The returned function stops them. */
export function startHeartbeats(
  stream: OutgoingStream,
  headers: Metadata,
  { clock, intervalMs, message }: Heartbeat,
): () => void {
  if (stream.metadata.get(heartbeatsHeader).length === 0) return () => undefined
  headers.set(heartbeatsHeader, String(intervalMs))
  const beat = (): void => {
    if (!stream.writable) return
    // They must not pile up for a caller that does not read.
    if (stream.writableLength === 0) stream.write(message)
    stopTimer = clock.setTimer(beat, intervalMs, 'background')
  }
  let stopTimer = clock.setTimer(beat, intervalMs, 'background')
  return () => stopTimer()
}
