/** The access token of the user. The browser forgets it when the tab closes. */
import { Store } from '../store.js'
import { caller } from './rights.js'

const key = 'goethe-token'

class Token extends Store<string | undefined> {
  /** True while the server wants a token, or another one. */
  readonly isWanted = new Store(false)

  enter(value: string | undefined): void {
    if (value === undefined) sessionStorage.removeItem(key)
    else sessionStorage.setItem(key, value)
    this.isWanted.set(false)
    this.set(value)
  }

  /** Call this when the server does not accept the token. */
  reject(): void {
    if (!this.isWanted.value && caller.value?.isMounted !== true) this.isWanted.set(true)
  }
}

export const token = new Token(sessionStorage.getItem(key) ?? undefined)
