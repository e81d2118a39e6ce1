/**
 * Keeps trims and retention away from the events that a projection has not applied (the option `hold`).
 *
 * A projection has its position in another database, so a holding cursor in the log follows that position. The
 * cursor moves only after a transaction, and so a crash leaves it holding too much instead of too little.
 *
 * Without the option, the hold is bounded. A projection that may only read must still work, so a failure of that hold is
 * no error. Nor does that hold prove a trim harmless, because events can go in spite of it. A list of topics that is
 * too long for a cursor gets no such hold.
 */
import { type AbortSignalLike, type BasicLogApi, isGoetheError } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'
import { holdOfProjection } from '@goethe/core/internal/cursor'
import { excuseHold } from '@goethe/core/internal/removal'
import { Serial } from '@goethe/core/internal/support'
import { warn } from '@goethe/core/internal/warnings'
import { holdTopicsOf } from './hold-topics.js'
import { OtherHolds } from './other-holds.js'
import type { CheckedProjection } from './projection-options.js'
import { type Progress, type Source, activeProgress, decodeVersions } from './versions.js'

/** The cursor moves at most this often while the projection runs and nobody calls `catchUp`, because each move is a write. */
const pauseMs = 1000

/** A restart of the server or a change of the leader must cause no warning. */
const quietFailuresMax = 10

interface HoldOptions extends Pick<CheckedProjection<unknown>, 'hold' | 'version' | 'clock'> {
  readonly store: Pick<CheckedProjection<unknown>['store'], 'name' | 'readState'>
}

export class ProjectionHold {
  readonly #log: BasicLogApi
  readonly #source: Source
  readonly #options: HoldOptions
  readonly #name: string
  /** Undefined if no cursor can have these topics. */
  readonly #topics: string | undefined
  readonly #moves = new Serial()
  /** The cursors that releases of the application with other topics have left for this projection. */
  readonly #others: OtherHolds
  /** The move that has not begun yet. It serves all who ask for one meanwhile. */
  #nextMove: Promise<void> | undefined
  /** Where this instance has put the cursor. `isOnlyVersion` is false if another version has needed events too. */
  #position: { readonly id: bigint; readonly isOnlyVersion: boolean } | undefined
  /** The name of the topics of the version that this one replaces, if they differ. They have their own cursor. */
  #earlierTopics: string | undefined
  #hasCheckedEarlier = false
  /** Whether the instance before this one had `hold: true`. The cursor cannot tell, because a bounded hold leaves one too. */
  #wasHeld = false
  #isReleased = false
  /** True once the log has refused the default hold for lack of a permission. */
  #isForbidden = false
  #excusesTrims = false
  #isClosed = false
  #failures = 0
  /** Defined while a move is due. */
  #cancelTimer: (() => void) | undefined

  constructor(log: BasicLogApi, source: Source, options: HoldOptions) {
    this.#log = log
    this.#source = source
    this.#options = options
    this.#name = holdOfProjection(options.store.name)
    this.#topics = holdTopicsOf(source)
    this.#others = new OtherHolds(log, source, this.#name)
    // A new cursor holds all events, also before the projection runs.
    if (options.hold) log.cursor(source.topics, this.#name, { hold: true })
  }

  get #movesCursor(): boolean {
    return this.#options.hold !== false && !this.#isForbidden && this.#topics !== undefined
  }

  /** Retention does not take the hold for a forgotten one until the returned function is called. */
  excuse(): (() => void) | undefined {
    if (!this.#movesCursor) return undefined
    return excuseHold(this.#log, this.#topics!, this.#name)
  }

  /** Call this before a read of the events after this id. Rejects if the log cannot do what the option says. */
  async beforeRead(lastId: bigint): Promise<void> {
    const { hold } = this.#options
    if (hold && this.#position === undefined) {
      const position = await this.#log.cursor(this.#source.topics, this.#name).position()
      this.#excusesTrims = this.#wasHeld && position !== undefined && position.id <= lastId
    }
    if (this.#movesCursor && lastId < (this.#position?.id ?? Infinity)) await this.#queueMove()
    if (hold !== false || this.#isReleased) return
    if (this.#topics !== undefined) await this.#log.cursor(this.#source.topics, this.#name).delete()
    await this.#releaseEarlier()
    this.#isReleased = true
  }

  /** True if the hold is older than the trims since the last check, which then have removed no event that matches. */
  get excusesTrims(): boolean {
    return this.#excusesTrims
  }

  /** The projection has looked for trims since `beforeRead`. */
  checked(): void {
    this.#excusesTrims = this.#options.hold === true && this.#position !== undefined
  }

  /** The read model has the events up to this id. */
  applied(lastId: bigint): void {
    const isBehind =
      this.#movesCursor && !(this.#position?.isOnlyVersion && this.#position.id === lastId)
    const leavesHold = this.#topics === undefined && this.#earlierTopics !== undefined
    if (isBehind || leavesHold || this.#others.mayExist) this.#scheduleMove()
  }

  /** Releases the events up to this id now, also if another call or instance has applied them. */
  async caughtUp(lastId: bigint, signal: AbortSignalLike): Promise<void> {
    if (this.#movesCursor && lastId > (this.#position?.id ?? lastId)) this.#scheduleMove()
    await this.flushUntil(signal)
  }

  /** As `flush`, but resolves when the signal fires. The move goes on, and `close` waits for it. */
  flushUntil(signal: AbortSignalLike): Promise<void> {
    const flushed = this.flush()
    if (signal.aborted) return Promise.resolve()
    return new Promise((resolve, reject) => {
      flushed.finally(onAbort(signal, resolve)).then(resolve, reject)
    })
  }

  /**
   * Remembers the cursors of releases of the application that read other topics. Call this before a transaction on that
   * state, which may drop such a release from it.
   */
  noteReleases(stored: Progress): void {
    this.#others.note(stored)
  }

  /** Warns of a hold without bounds on earlier topics. It deletes none, because another instance may need it. */
  async checkEarlier(stored: Progress): Promise<void> {
    this.#others.note(stored)
    if (this.#hasCheckedEarlier) return
    this.#hasCheckedEarlier = true
    this.#wasHeld = stored.hold === true
    if (!this.#wasHeld || stored.source === undefined) return
    const { version, store } = this.#options
    const topic = holdTopicsOf(stored.source)
    if (topic === undefined || topic === this.#topics || version !== stored.version) return
    // A warning must not stop the projection, which may lack the permission to list cursors.
    const cursors = await this.#log.cursors({ topic }).catch(() => [])
    if (!cursors.some((one) => one.hold && one.topic === topic && one.consumer === this.#name))
      return
    const remedy = `Once no instance has the earlier topics, call log.cursor('${topic}', '${this.#name}').delete()`
    const message = `Projection '${store.name}' has a hold that this instance does not move, so retention cannot remove new events. ${remedy}`
    warn('GOETHE_OLD_HOLD', message, { scope: this.#log })
  }

  /** This version is about to replace that one. */
  succeeds({ source }: Progress): void {
    const name = source && holdTopicsOf(source)
    if (name !== this.#topics) this.#earlierTopics = name
  }

  /** Another version moves the cursor from now on. */
  replaced(): void {
    this.#position = undefined
  }

  /** Makes a due move now. It never rejects, because a cursor that stays behind loses nothing. */
  async flush(): Promise<void> {
    if (this.#cancelTimer === undefined) return this.#moves.settled()
    this.#cancelTimer()
    this.#cancelTimer = undefined
    try {
      await this.#queueMove()
      this.#failures = 0
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_CLOSED')) return
      this.#scheduleMove()
      if (++this.#failures <= quietFailuresMax) return
      const message =
        `Projection '${this.#options.store.name}' cannot move its hold, so the log keeps the events that it has ` +
        `applied: ${String(error)}. Remove the cause; the projection keeps trying`
      warn('GOETHE_HOLD_NOT_STORED', message, { scope: this, subject: '' })
    }
  }

  close(): Promise<void> {
    this.#isClosed = true
    return this.flush()
  }

  #scheduleMove(): void {
    if (this.#isClosed) return
    this.#cancelTimer ??= this.#options.clock.setTimer(
      () => void this.flush(),
      pauseMs,
      'background',
    )
  }

  async #queueMove(): Promise<void> {
    try {
      await (this.#nextMove ??= this.#moves.run(() => {
        this.#nextMove = undefined
        return this.#move()
      }))
    } catch (error) {
      if (this.#options.hold) throw error
      // After any other failure, the next read or batch tries again.
      this.#isForbidden ||= isGoetheError(error, 'GOETHE_FORBIDDEN')
    }
  }

  /**
   * Moves the cursor to the stored position. Versions with the same topics share the cursor. While a new one is built,
   * the cursor follows the slower one, and has no query.
   */
  async #move(): Promise<void> {
    const versions = decodeVersions(await this.#options.store.readState())
    if (activeProgress(versions, this.#options.version) === undefined) return
    const { current, next = current } = versions!
    const id = next.lastId < current.lastId ? next.lastId : current.lastId
    const isOnlyVersion = next === current
    if (this.#movesCursor) {
      const { topics, match } = this.#source
      const cursor = this.#log.cursor(topics, this.#name, {
        hold: this.#options.hold ?? 'bounded',
        match: isOnlyVersion ? match : undefined,
      })
      await cursor.seek({ after: id })
      if (isOnlyVersion) await this.#releaseEarlier()
      else this.succeeds(current)
      this.#position = { id, isOnlyVersion }
    } else if (isOnlyVersion && this.#topics === undefined) await this.#releaseEarlier()
    if (isOnlyVersion) await this.#others.follow(current)
  }

  /** Nothing moves the cursor of a replaced version, so it would hold all new events of its topics. */
  async #releaseEarlier(): Promise<void> {
    if (this.#earlierTopics === undefined) return
    try {
      await this.#log.cursor(this.#earlierTopics, this.#name).delete()
    } catch (error) {
      // The program may have lost its permission for a topic that it no longer reads.
      if (!isGoetheError(error, 'GOETHE_FORBIDDEN')) throw error
    }
    this.#earlierTopics = undefined
  }
}
