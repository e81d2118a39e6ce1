/**
 * Delays appends while a live read or a consumer asks for the end of the log. An append that is called
 * later must come after that end. Without this gate it might not, because appends have a stream of
 * their own, which may overtake the others.
 */
export class AppendGate {
  #delayCount = 0
  #onOpen: (() => void) | undefined

  get closed(): boolean {
    return this.#delayCount > 0
  }

  /** Registers a callback for when appends may continue. */
  onOpen(callback: () => void): void {
    this.#onOpen = callback
  }

  /** Delays appends until the returned function is called. */
  delayAppends(): () => void {
    this.#delayCount++
    let isActive = true
    return () => {
      if (!isActive) return
      isActive = false
      if (--this.#delayCount === 0) this.#onOpen?.()
    }
  }
}
