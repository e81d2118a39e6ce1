import type { Block } from '../../contract/format/block.js'
import { GoetheError } from '../../contract/errors.js'
import { recentCommitsMax } from './tuning.js'

/** The events of one commit. */
interface RecentCommit {
  readonly blocks: readonly Block[]
  readonly bytes: number
}

/** The topics that a reader waits for: one by name, or all that match a predicate. */
export type TopicFilter = string | ((topic: string) => boolean)

/** True if the filter matches the topic. */
export function matches(filter: TopicFilter, topic: string): boolean {
  return typeof filter === 'string' ? filter === topic : filter(topic)
}

interface Waiter {
  resolve(ordinal: number): void
  reject(error: GoetheError): void
}

/**
 * The most recent commits, kept in memory so that any number of live readers need not read them
 * from the store. While there is no live reader, none is kept. Commits have ordinals 0, 1, 2 …; a
 * reader remembers the ordinal that it needs next.
 */
export class Recent {
  readonly #bytesMax: number
  readonly #onWait: ((wait: Promise<unknown>) => void) | undefined
  /** `#commits[i]` has the ordinal `#firstOrdinal + i`. */
  #commits: RecentCommit[] = []
  #firstOrdinal = 0
  #dropped = 0
  #bytes = 0
  #liveReaders = 0
  #closed: GoetheError | undefined
  readonly #topicWaiters = new Map<string, Set<Waiter>>()
  readonly #filterWaiters = new Map<Waiter, (topic: string) => boolean>()

  constructor(bytesMax: number, onWait?: (wait: Promise<unknown>) => void) {
    this.#bytesMax = bytesMax
    this.#onWait = onWait
  }

  /** The ordinal that the next commit gets. */
  get nextOrdinal(): number {
    return this.#firstOrdinal + this.#commits.length - this.#dropped
  }

  get bytes(): number {
    return this.#bytes
  }

  /** The number of single topics for which readers wait. */
  get awaitedTopics(): number {
    return this.#topicWaiters.size
  }

  /** Keeps commits for a live reader from now on, until it calls the returned function. */
  follow(): () => void {
    this.#liveReaders++
    let following = true
    return () => {
      if (following) this.#liveReaders--
      following = false
      if (this.#liveReaders === 0) this.#dropTo(0, 0)
    }
  }

  /**
   * Adds a commit, drops the oldest ones above the limits, and wakes the readers that wait for its
   * topics.
   */
  add(blocks: readonly Block[]): void {
    const ordinal = this.nextOrdinal
    if (this.#liveReaders === 0) {
      this.#firstOrdinal++
      return
    }
    const bytes = blocks.reduce((sum, block) => sum + block.bytes.length, 0)
    for (const block of blocks) block.isShared = true
    this.#commits.push({ blocks, bytes })
    this.#bytes += bytes
    this.#dropTo(this.#bytesMax, recentCommitsMax)
    this.#wake(blocks, ordinal)
  }

  /** Sends the readers to the store, because these topics have new events that form no single commit. */
  skip(topics: readonly { topic: string }[]): void {
    this.clear()
    this.#wake(topics, this.#firstOrdinal++)
  }

  /** Drops all commits, because events have changed. Readers that need them return to the store. */
  clear(): void {
    this.#dropTo(0, 0)
  }

  /**
   * The commit with this ordinal; undefined if it does not exist yet, 'dropped' if it is no longer
   * kept.
   */
  get(ordinal: number): RecentCommit | 'dropped' | undefined {
    if (ordinal < this.#firstOrdinal) return 'dropped'
    return this.#commits[this.#dropped + ordinal - this.#firstOrdinal]
  }

  /**
   * Waits for events of these topics, and resolves with the ordinal of the first commit that has
   * any. Rejects when the log closes or the wait is cancelled. `wake` ends the wait without events.
   */
  wait(filter: TopicFilter): {
    promise: Promise<number>
    cancel(error: GoetheError): void
    wake(): void
  } {
    let waiter!: Waiter
    const promise = new Promise<number>((resolve, reject) => {
      waiter = { resolve, reject }
    })
    if (this.#closed !== undefined) {
      waiter.reject(this.#closed)
      return { promise, cancel: () => undefined, wake: () => undefined }
    }
    if (typeof filter !== 'string') this.#filterWaiters.set(waiter, filter)
    else {
      const waiters = this.#topicWaiters.get(filter)
      if (waiters === undefined) this.#topicWaiters.set(filter, new Set([waiter]))
      else waiters.add(waiter)
    }
    const leave = (): void => {
      if (typeof filter !== 'string') return void this.#filterWaiters.delete(waiter)
      const waiters = this.#topicWaiters.get(filter)
      waiters?.delete(waiter)
      if (waiters?.size === 0) this.#topicWaiters.delete(filter)
    }
    const cancel = (error: GoetheError): void => {
      leave()
      waiter.reject(error)
    }
    const wake = (): void => {
      leave()
      waiter.resolve(this.nextOrdinal)
    }
    this.#onWait?.(promise)
    return { promise, cancel, wake }
  }

  /** Ends all waits with this error, and all later ones. */
  endWaits(error: GoetheError): void {
    this.#closed = error
    for (const waiters of this.#topicWaiters.values()) {
      for (const waiter of waiters) waiter.reject(error)
    }
    for (const waiter of this.#filterWaiters.keys()) waiter.reject(error)
    this.#topicWaiters.clear()
    this.#filterWaiters.clear()
  }

  /** Also drops the commits. */
  close(error: GoetheError): void {
    this.endWaits(error)
    this.#commits = []
    this.#firstOrdinal = Number.MAX_SAFE_INTEGER
    this.#bytes = 0
  }

  #dropTo(bytesMax: number, commitsMax: number): void {
    while (this.#bytes > bytesMax || this.#commits.length - this.#dropped > commitsMax) {
      this.#drop()
    }
  }

  #drop(): void {
    this.#bytes -= this.#commits[this.#dropped]!.bytes
    this.#firstOrdinal++
    this.#dropped++
    // Removes dropped commits from the array only now and then, because each removal moves all the
    // others.
    if (this.#dropped * 2 > this.#commits.length) {
      this.#commits.splice(0, this.#dropped)
      this.#dropped = 0
    }
  }

  #wake(blocks: readonly { topic: string }[], ordinal: number): void {
    for (const { topic } of blocks) {
      const waiters = this.#topicWaiters.get(topic)
      if (waiters !== undefined) {
        this.#topicWaiters.delete(topic)
        for (const waiter of waiters) waiter.resolve(ordinal)
      }
      for (const [waiter, names] of this.#filterWaiters) {
        if (!names(topic)) continue
        this.#filterWaiters.delete(waiter)
        waiter.resolve(ordinal)
      }
    }
  }
}
