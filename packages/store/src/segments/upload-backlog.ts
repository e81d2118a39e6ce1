/** Knows which groups an upload position keeps from erasure and reclaim; see `upload-position.ts`. */
import type { UploadState, Position } from '../format/store-state.js'

/** A group that begins with this key has no write of its own: it repeats values, or they came from the bucket. */
export const markKey = Buffer.from('!hold!mark')
export const copyMark = { type: 'del', key: markKey } as const

/** An upload position that nobody moves lapses after this time. */
const forgottenMs = 24 * 3_600_000

/** On a full disk, an upload position lapses if it stands still for this long, or keeps more segments. */
const stuckMs = 10_000
const laggingSegmentsMax = 2

export class UploadBacklog {
  readonly isOwned: boolean
  /** What the next `state` gets. */
  next: UploadState | undefined
  /** Moves the upload position as far as it can go now. Does not reject. */
  catchUp: () => Promise<void> = () => Promise.resolve()
  /** False until the program writes. One that only looks at a directory must not cost it its upload position. */
  isWritten = false
  #stored: UploadState | undefined

  /** `end` is the end of the store that is opening. */
  constructor(stored: UploadState | undefined, end: Position, isOwned: boolean) {
    this.isOwned = isOwned
    this.#stored = stored
    this.next = stored && { ...stored, turns: stored.turns.map((turn) => ({ end, ...turn })) }
  }

  /** An upload position counts from the moment it is taken until its move or its end is durable. */
  get firstSegment(): number {
    return Math.min(segmentOf(this.#stored), segmentOf(this.next))
  }

  /** True if the store should free the segments that wait for an upload. `current` is the number of its last one. */
  isOverdue(current: number, isDiskFull: boolean): boolean {
    if (this.next === undefined || this.firstSegment >= current) return false
    const stillMs = Date.now() - this.next.movedAt
    if (!this.isOwned) return this.isWritten && (isDiskFull || stillMs > forgottenMs)
    return isDiskFull && (stillMs > stuckMs || current - this.firstSegment > laggingSegmentsMax)
  }

  /** Gives up the groups, once `state` is stored. Returns false if there are none. */
  lapse(): boolean {
    if (this.next === undefined || this.next.isIncomplete) return false
    this.next = { ...this.next, isLapsed: true }
    return true
  }

  noteStored(state: UploadState | undefined): void {
    this.#stored = state
  }
}

function segmentOf(state: UploadState | undefined): number {
  return state === undefined || state.isLapsed ? Infinity : state.position.segment
}
