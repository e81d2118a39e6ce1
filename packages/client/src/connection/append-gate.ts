/**
 * Delays appends while a read with `follow` asks for the end of the log. An append that is called
 * after such a read must come after that end. Without this gate it might not, because reads and
 * appends use separate streams, and one may overtake the other.
 */
export class AppendGate {
  #shutCount = 0
  #onOpen: (() => void) | undefined

  get closed(): boolean {
    return this.#shutCount > 0
  }

  /** Registers a callback for when appends may continue. */
  onOpen(callback: () => void): void {
    this.#onOpen = callback
  }

  /** Delays appends until the returned function is called. */
  shut(): () => void {
    this.#shutCount++
    let isActive = true
    return () => {
      if (!isActive) return
      isActive = false
      if (--this.#shutCount === 0) this.#onOpen?.()
    }
  }
}
