import { GoetheError, isGoetheError } from '@goethe/core'
import type { JournalPosition } from '../replica/position.js'
import { decodeSnapshotFrame } from './snapshot-codec.js'
import { encodeSnapshotRequest } from './snapshot-request.js'
import type { SnapshotChunk, SnapshotSource } from '../snapshot-source.js'

/** Fetches the frames that `SnapshotSender.send` produces at another member. */
type FetchFrames = (
  from: string,
  request: Uint8Array,
  signal: AbortSignal,
) => AsyncIterable<Uint8Array>

/**
 * How many times in a row a transfer continues after its connection broke without bringing entries.
 */
const failuresMax = 5

/** Fetches snapshots from other members, and continues a transfer when its connection breaks. */
export class PeerSnapshots implements SnapshotSource {
  readonly #fetchFrames: FetchFrames
  readonly #heals: boolean

  /** With `heals`, followers answer too. */
  constructor(fetchFrames: FetchFrames, { heals = false } = {}) {
    this.#heals = heals
    this.#fetchFrames = fetchFrames
  }

  async *fetch(
    from: string,
    epoch: number,
    signal: AbortSignal,
  ): AsyncGenerator<SnapshotChunk, void, undefined> {
    let session: string | undefined
    let applied: JournalPosition | undefined
    let after: Uint8Array | undefined
    let count = 0
    for (let failures = 0; ; failures++) {
      const request = encodeSnapshotRequest({
        epoch,
        heals: this.#heals,
        session,
        after,
        entriesBefore: count,
      })
      try {
        for await (const bytes of this.#fetchFrames(from, request, signal)) {
          const frame = decodeSnapshotFrame(bytes)
          if (frame.type === 'header') {
            ;({ session, applied } = frame)
          } else if (frame.type === 'entries') {
            yield frame
            count += frame.entries.length
            after = frame.entries.at(-1)?.[0].slice() ?? after
            failures = 0
          } else {
            if (applied === undefined || frame.entries !== count) throw incomplete()
            yield { type: 'end', applied, entries: count }
            return
          }
        }
        throw incomplete()
      } catch (error) {
        const broken = isGoetheError(error, 'GOETHE_UNAVAILABLE') && session !== undefined
        if (!broken || failures >= failuresMax) throw error
      }
    }
  }
}

function incomplete(): GoetheError {
  return new GoetheError('GOETHE_CORRUPT', 'A snapshot has ended before it was complete')
}
