/**
 * The limits that all services share: requests per identity, waiting readers per topic, and bytes
 * in flight.
 */
import { type Clock, GoetheError, type ReadTopics } from '@goethe/core'
import { isTopicList } from '@goethe/core/internal/arguments'
import type { Config } from '../config/config.js'
import { type Identity, everybody } from '../identity.js'
import { RateLimit } from './rate-limit.js'

/** Releases what was admitted. Further calls do nothing. */
export type Release = () => void

/** The retry delay if other requests have to finish first. */
const retryDelayMs = 1000

/**
 * How much of the bytes that others leave one caller can have in flight. So there is always room
 * for others, however much and however slowly one caller sends.
 */
const callerShare = 3 / 4

/** The share of all unidentified callers together. */
const strangersShare = 1 / 16

/** Stands for all callers that are not identified yet. */
export const stranger: Identity = { name: 'callers who are not known yet', grants: [] }

export class Admission {
  readonly #limits: Config['limits']
  readonly #requests: RateLimit
  readonly #tails = new Map<string, number>()
  #bytes = 0
  /** The bytes in flight of each caller, by its name. */
  readonly #callerBytes = new Map<string, number>()

  constructor(limits: Config['limits'], clock: Clock) {
    this.#limits = limits
    this.#requests = new RateLimit({ count: limits.requestsPerSecond, intervalMs: 1000, clock })
  }

  /** The number of bytes of unfinished appends. */
  get inFlightBytes(): number {
    return this.#bytes
  }

  /** Counts a request of an identity. Throws GOETHE_LIMIT if it has sent too many. */
  request({ name }: Identity): void {
    const retryDelayMs = this.#requests.take(name)
    if (retryDelayMs === 0) return
    const { requestsPerSecond } = this.#limits
    throw new GoetheError(
      'GOETHE_LIMIT',
      `'${name}' exceeded its limit of ${requestsPerSecond} requests per second (limits.requestsPerSecond); retry later, or raise that limit`,
      { details: { retryDelayMs } },
    )
  }

  /** Admits a reader that waits for new events. Throws GOETHE_LIMIT if there are too many. */
  tail(topics: ReadTopics): Release {
    if (isTopicList(topics)) return this.#tailOfEach(topics)
    const key = typeof topics === 'string' ? topics : `${topics.prefix}*`
    const max = this.#limits.tailsPerTopic
    const count = this.#tails.get(key) ?? 0
    if (count >= max) {
      throw new GoetheError(
        'GOETHE_LIMIT',
        `${max} readers already wait for new events of '${key}' (limits.tailsPerTopic); close some, or raise that setting`,
        { details: { retryDelayMs } },
      )
    }
    this.#tails.set(key, count + 1)
    return once(() => {
      const left = this.#tails.get(key)! - 1
      if (left === 0) this.#tails.delete(key)
      else this.#tails.set(key, left)
    })
  }

  /** A reader of a list counts in each topic; otherwise each new list would have a limit of its own. */
  #tailOfEach(topics: readonly string[]): Release {
    const releases: Release[] = []
    const release = (): void => {
      for (const one of releases) one()
    }
    try {
      for (const topic of new Set(topics)) releases.push(this.tail(topic))
    } catch (error) {
      release()
      throw error
    }
    return release
  }

  /** Admits the bytes of an append. Throws GOETHE_LIMIT if too many are in flight. */
  bytes(count: number, caller?: Identity): Release {
    this.resize(0, count, caller)
    return once(() => {
      this.resize(count, 0, caller)
    })
  }

  /**
   * The most that a request may count for the memory of its decoded lists, beside its `bytes`. With more, not even an
   * idle server would admit the request.
   */
  roomBeside(bytes: number): number {
    return Math.max(0, Math.floor(callerShare * this.#limits.inFlightBytes) - bytes)
  }

  /**
   * Changes the number of admitted bytes from `before` to `count`, for messages that arrive in
   * pieces. Throws GOETHE_LIMIT if too many are in flight. Without authentication, each caller is `everybody`, who has
   * no share of its own.
   */
  resize(before: number, count: number, caller?: Identity): void {
    const more = count - before
    if (more > 0) this.checkBytes(more, caller)
    this.#bytes += more
    if (caller === undefined || caller.name === everybody.name) return
    const own = (this.#callerBytes.get(caller.name) ?? 0) + more
    if (own === 0) this.#callerBytes.delete(caller.name)
    else this.#callerBytes.set(caller.name, own)
  }

  /** Throws GOETHE_LIMIT if this many more bytes would not be admitted now. */
  checkBytes(more: number, caller?: Identity): void {
    const max = this.#limits.inFlightBytes
    if (this.#bytes + more > max) {
      throw tooManyBytes(
        `The unfinished appends have ${this.#bytes} bytes, and ${more} more would exceed ${max} ` +
          '(limits.inFlightBytes)',
      )
    }
    if (caller === undefined || caller.name === everybody.name) return
    const own = this.#callerBytes.get(caller.name) ?? 0
    const share = Math.floor(this.#shareOf(caller) * (max - (this.#bytes - own)))
    // Every identified caller can have one message in flight, however little the others leave.
    if (own + more <= share || (own === 0 && caller !== stranger)) return
    throw tooManyBytes(
      `The unfinished appends of '${caller.name}' have ${own} bytes, and ${more} more would exceed its ` +
        `share of ${share} (limits.inFlightBytes)`,
    )
  }

  #shareOf(caller: Identity): number {
    return caller === stranger ? strangersShare : callerShare
  }
}

function tooManyBytes(message: string): GoetheError {
  return new GoetheError('GOETHE_LIMIT', `${message}; send less at once, or retry later`, {
    details: { retryDelayMs },
  })
}

function once(release: () => void): Release {
  let released = false
  return () => {
    if (released) return
    released = true
    release()
  }
}
