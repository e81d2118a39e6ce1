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
    useEffect(() => {
      const listener = (): void => {
        update((count) => count + 1)
      }
      this.#listeners.add(listener)
      return () => {
        this.#listeners.delete(listener)
      }
    }, [])
    return this.#value
  }
}
