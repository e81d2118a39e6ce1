import type { Clock } from '@goethe/core'

interface RoomMakerOptions {
  readonly clock: Clock
  isShort(): boolean
  /** Gives up what the member keeps only for others. */
  free(): Promise<void>
}

const checkMs = 1000

/**
 * Frees space for as long as the disk is short of room. The journal holds the space of trimmed events, and
 * no appends arrive that would push its entries out. Returns a function that ends this.
 */
export function keepMakingRoom({ clock, isShort, free }: RoomMakerOptions): () => void {
  let isStopped = false
  const later = (): (() => void) => clock.setTimer(() => void check(), checkMs, 'background')
  const check = async (): Promise<void> => {
    // The replica reports a disk that fails, and the next check tries again.
    if (isShort()) await free().catch(() => undefined)
    if (!isStopped) stopTimer = later()
  }
  let stopTimer = later()
  return () => {
    isStopped = true
    stopTimer()
  }
}
