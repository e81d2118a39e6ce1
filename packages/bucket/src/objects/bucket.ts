/** Adds to an object store what every user of it needs: retries, and an end to all waiting. */
import { type Clock, GoetheError, isGoetheError } from '@goethe/core'
import { startWait } from '@goethe/core/internal/api'
import { backoffMs } from '@goethe/core/internal/support'
import { BucketTime } from './bucket-time.js'
import {
  type ListedObject,
  type Listing,
  type ObjectStore,
  type VersionStore,
  unavailable,
} from './object-store.js'

/** The pauses between these attempts take about ten seconds. */
const attemptsMax = 8
const pauseMsMax = 4000
const timerMsMax = 2 ** 31 - 1
/** So many deletions are in flight together. */
export const deletionsMax = 16

/**
 * A reading of both clocks, because a suspended machine stops its monotonic clock, and the wall clock may be set back.
 */
export type Moment = readonly [wallMs: number, elapsedMs: number]

/** Tells damage in the bucket from damage in the store that reads it. */
export class BucketDamage extends GoetheError {
  /** The inherited method accepts every GoetheError. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return Object.prototype.isPrototypeOf.call(BucketDamage.prototype, value as object)
  }
}

export class Bucket {
  readonly url: string
  readonly clock: Clock
  /** Lists and deletes old versions of objects. Undefined if a deletion never leaves a version behind. */
  readonly versions: VersionStore | undefined
  readonly #objects: ObjectStore
  readonly #time: BucketTime
  readonly #waiting = new Set<(error: GoetheError) => void>()
  readonly #pauses = new Set<() => void>()
  #ended: GoetheError | undefined
  #awaitedCalls = 0

  constructor(objects: ObjectStore, clock: Clock) {
    this.url = objects.url
    this.#objects = objects
    this.clock = clock
    this.#time = new BucketTime(clock)
    const { versions } = objects
    this.versions = versions && {
      hasVersioning: () => this.#retried(() => versions.hasVersioning()),
      list: (folder, next) => this.#retried(() => versions.list(folder, next)),
      delete: (version) => this.#retried(() => versions.delete(version)),
    }
  }

  /** Calls back when the object store goes on in another place, such as a copy of its directory. */
  whenReplaced(listener: () => void): void {
    this.#objects.onReplaced = listener
  }

  /** The time of this machine in UNIX milliseconds, corrected by the bucket's clock. */
  now(): number {
    return this.#time.now()
  }

  moment(): Moment {
    return [this.now(), this.clock.elapsedMs?.() ?? 0]
  }

  ageMs([wallMs, elapsedMs]: Moment): number {
    const now = this.moment()
    return Math.max(now[0] - wallMs, now[1] - elapsedMs, 0)
  }

  /** Compares the clocks again if that of this machine has jumped. Never rejects. */
  async checkTime(): Promise<void> {
    if (!this.#time.hasJumped) return
    // A listing carries the bucket's time. Its objects do not matter here.
    const compare = () => this.#time.compare(() => this.#objects.list('scratch/'))
    await this.within(pauseMsMax, compare).catch(() => undefined)
  }

  /**
   * Runs work for which the program waits. Only such work keeps the process alive, so that an outage cannot keep a
   * finished program running. It also ends the pauses of the background work that it may be queued behind.
   */
  async awaited<Result>(work: () => Promise<Result>): Promise<Result> {
    const keepAlive = setTimeout(() => undefined, timerMsMax)
    if (this.#awaitedCalls++ === 0) for (const end of this.#pauses) end()
    try {
      return await work()
    } finally {
      this.#awaitedCalls--
      clearTimeout(keepAlive)
    }
  }

  /** Returns calls that make one attempt, and reject with GOETHE_UNAVAILABLE after `deadlineMs`. */
  once(deadlineMs: number): Pick<Bucket, 'get' | 'put'> {
    return {
      get: (name) => this.within(deadlineMs, (signal) => this.#objects.get(name, signal)),
      put: (name, bytes) =>
        this.within(deadlineMs, (signal) => this.#objects.put(name, bytes, signal)),
    }
  }

  get(name: string): Promise<Buffer | undefined> {
    return this.#retried(() => this.#objects.get(name))
  }

  /**
   * Resolves with false if the object exists with other bytes. Equal ones stem from an attempt whose answer was lost.
   * `wasStored` is asked before each attempt.
   */
  create(name: string, bytes: Uint8Array, wasStored?: () => Promise<boolean>): Promise<boolean> {
    return this.#retried(async () => {
      if (wasStored !== undefined && (await wasStored())) return true
      return this.#createOnce(name, bytes)
    })
  }

  /**
   * Like `create`, for a copy of events that no restore needs yet. The next writer may have purged these events. So
   * this calls `checkTurn`, which checks that the caller is still the writer, before each attempt and at the end. It
   * deletes the object if that rejects with GOETHE_FENCED.
   */
  async createCopy(
    name: string,
    bytes: Uint8Array,
    checkTurn: () => Promise<void>,
  ): Promise<boolean> {
    let upload: Promise<boolean> | undefined
    try {
      const isOwn = await this.#retried(async () => {
        await checkTurn()
        return (upload = this.#createOnce(name, bytes))
      })
      await this.#retried(checkTurn)
      return isOwn
    } catch (error) {
      const remove = (): Promise<void> => this.#objects.delete(name)
      // The upload may go on after `end`.
      if (isGoetheError(error, 'GOETHE_FENCED')) upload?.then(remove, remove).catch(() => undefined)
      throw error
    }
  }

  put(name: string, bytes: Uint8Array): Promise<void> {
    return this.#retried(() => this.#objects.put(name, bytes))
  }

  async delete(names: readonly string[]): Promise<void> {
    for (let at = 0; at < names.length; at += deletionsMax) {
      const some = names.slice(at, at + deletionsMax)
      await Promise.all(some.map((name) => this.#retried(() => this.#objects.delete(name))))
    }
  }

  page(folder: string, after?: string): Promise<Listing> {
    const list = (): Promise<Listing> => this.#objects.list(folder, after)
    return this.#retried(this.#objects.lacksClock ? list : () => this.#time.compare(list))
  }

  async *pages(folder: string, after?: string): AsyncGenerator<readonly ListedObject[], void> {
    for (;;) {
      const { objects, hasMore } = await this.page(folder, after)
      yield objects
      if (!hasMore) return
      after = objects.at(-1)!.name
    }
  }

  async list(folder: string, after?: string): Promise<ListedObject[]> {
    const all: ListedObject[] = []
    for await (const objects of this.pages(folder, after)) all.push(...objects)
    return all
  }

  warnings(): Promise<string[]> {
    return this.#retried(async () => (await this.#objects.warnings?.()) ?? [])
  }

  async pause(ms: number): Promise<void> {
    const kind = this.#awaitedCalls > 0 ? undefined : 'background'
    const { ended, end } = startWait(this.clock, ms, undefined, kind)
    this.#pauses.add(end)
    try {
      await this.#unlessEnded(() => ended)
    } finally {
      this.#pauses.delete(end)
      end()
    }
  }

  /** Rejects all calls in progress, and all later ones. */
  end(reason = new GoetheError('GOETHE_CLOSED', 'The log is closed; open it again')): void {
    this.#ended ??= reason
    for (const reject of this.#waiting) reject(this.#ended)
    this.#objects.close?.()
  }

  /** Creates the error for an object that is missing or wrong. */
  damage(name: string, what: string): GoetheError {
    return new BucketDamage(
      'GOETHE_CORRUPT',
      `The bucket ${this.url} is damaged: ${name} ${what}. Restore to an earlier time, or copy an ` +
        'intact directory to a new prefix',
      { details: { service: 'bucket' } },
    )
  }

  async #createOnce(name: string, bytes: Uint8Array): Promise<boolean> {
    if (await this.#objects.create(name, bytes)) return true
    const found = await this.#objects.get(name)
    if (found === undefined)
      throw unavailable(this.url, `${name} existed, but was gone when it was read`)
    return found.equals(bytes)
  }

  async #retried<Result>(attempt: () => Promise<Result>): Promise<Result> {
    for (let failures = 0; ; failures++) {
      try {
        return await this.#unlessEnded(attempt)
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_UNAVAILABLE') || failures + 1 >= attemptsMax) throw error
        await this.pause(backoffMs(failures, Math.random, pauseMsMax, 100))
      }
    }
  }

  /** Rejects with GOETHE_UNAVAILABLE after `deadlineMs`. The work may go on. */
  async within<Result>(
    deadlineMs: number,
    attempt: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const late = new AbortController()
    const cancel = this.clock.setTimer(() => late.abort(), deadlineMs, 'background')
    const timeout = new Promise<never>((_, reject) => {
      const reason = `it has not answered within ${deadlineMs} ms`
      late.signal.addEventListener('abort', () => reject(unavailable(this.url, reason)))
    })
    try {
      return await this.#unlessEnded(() => Promise.race([timeout, attempt(late.signal)]))
    } finally {
      cancel()
    }
  }

  #unlessEnded<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#ended !== undefined) return Promise.reject(this.#ended)
    return new Promise((resolve, reject) => {
      this.#waiting.add(reject)
      void work()
        .then(resolve, reject)
        .finally(() => this.#waiting.delete(reject))
    })
  }
}
