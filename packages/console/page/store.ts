import { useEffect, useState } from 'preact/hooks'

/** A value that several parts of the page show. */
export class Store<Value> {
  #value: Value
  readonly #listeners = new Set<() => void>()

  constructor(value: Value) {
    this.#value = value
  }

  get value(): Value {
    return this.#value
  }

  set(value: Value): void {
    this.#value = value
    for (const listener of this.#listeners) listener()
  }

  /** Returns the value, and shows the component again when it changes. */
  use(): Value {
    const [, update] = useState(0)
    const shown = this.#value
    useEffect(() => {
      const listener = (): void => {
        update((count) => count + 1)
      }
      this.#listeners.add(listener)
      // An effect runs a moment after the rendering.
      if (this.#value !== shown) listener()
      return () => {
        this.#listeners.delete(listener)
      }
    }, [])
    return shown
  }
}
