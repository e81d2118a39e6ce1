/** Decides which server gets the next request. The client stays with one until it fails, falls silent or names a leader. */
import type { GoetheError } from '@goethe/core'
import type { CheckedWebOptions } from './options.js'

export class ServerChoice {
  readonly #options: CheckedWebOptions
  /** The URLs that the program has given, and those of leaders that the servers have named. */
  readonly #urls: string[]
  #at = 0
  /** When the current server last began an answer. Live events do not count: it may accept no new connection. */
  #answeredMs = 0
  /** Since when requests have waited for the current server in vain. Set once one of them is cut off. */
  #silentSinceMs = Infinity

  constructor(urls: readonly string[], options: CheckedWebOptions) {
    this.#urls = [...urls]
    this.#options = options
  }

  get url(): string {
    return this.#urls[this.#at]!
  }

  /** The number of known servers. */
  get count(): number {
    return this.#urls.length
  }

  noteAnswer(url: string): void {
    if (url !== this.url) return
    this.#silentSinceMs = Infinity
    this.#answeredMs = this.#options.nowMs()
  }

  /**
   * Leaves the server if it has been silent for half a deadline. One timeout alone proves little: only that connection
   * may be dead, or the request may have spent its time in a queue.
   */
  noteTimeout(url: string, begunMs: number): void {
    if (url !== this.url) return
    const { nowMs, deadlineMs } = this.#options
    this.#silentSinceMs = Math.min(this.#silentSinceMs, Math.max(begunMs, this.#answeredMs))
    if (nowMs() - this.#silentSinceMs > deadlineMs / 2) this.leave(url)
  }

  /** Many requests can fail at one server. Only the first moves the client on, or the others would move it back. */
  leave(url = this.url): void {
    if (url === this.url) {
      this.#silentSinceMs = Infinity
      this.#at = (this.#at + 1) % this.#urls.length
    }
  }

  /** Goes on with the leader if the server names it, as followers do for consumers. */
  goToLeader({ code, details }: GoetheError): boolean {
    const leader = details.leaderUrl?.replace(/\/+$/, '')
    if (code !== 'GOETHE_NOT_LEADER' || leader === undefined) return false
    // The token must not go over a connection that others can read.
    if (this.url.startsWith('https:') && !leader.startsWith('https:')) return false
    if (!this.#urls.includes(leader)) this.#urls.push(leader)
    this.#at = this.#urls.indexOf(leader)
    return true
  }
}
