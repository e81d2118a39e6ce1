/** Shows a caller behind a gateway that the server still serves its stream. */
import type { Metadata } from '@grpc/grpc-js'
import type { Clock } from '@goethe/core'
import { heartbeatsHeader } from '@goethe/protocol'
import type { OutgoingStream } from './grpc-stream.js'

/** Smaller messages cross a slow link before the caller misses the heartbeats. */
const announcedBytesMin = 16 * 1024

interface HeartbeatOptions {
  clock: Clock
  intervalMs: number
  /** The empty message of the stream. */
  message: object
}

export interface Heartbeats {
  /** Call it right before a message of about this size. The next heartbeat has to wait behind that message. */
  announce(nextBytes: number): void
  stop(): void
}

/** Sends heartbeats, and names their interval in `headers`. Returns undefined if the caller wants none. */
export function startHeartbeats(
  stream: OutgoingStream,
  headers: Metadata,
  { clock, intervalMs, message }: HeartbeatOptions,
): Heartbeats | undefined {
  if (stream.metadata.get(heartbeatsHeader).length === 0) return undefined
  headers.set(heartbeatsHeader, String(intervalMs))
  const beat = (): void => {
    if (!stream.writable) return
    // They must not pile up for a caller that does not read.
    if (stream.writableLength === 0) stream.write(message)
    stopTimer = clock.setTimer(beat, intervalMs, 'background')
  }
  let stopTimer = clock.setTimer(beat, intervalMs, 'background')
  return {
    announce(nextBytes) {
      if (nextBytes >= announcedBytesMin && stream.writable) stream.write({ ...message, nextBytes })
    },
    stop: () => stopTimer(),
  }
}
