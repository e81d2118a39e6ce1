/** Starts and stops the parts of a log, in the order in which they need each other. */
import { closedError, copyOfError } from '../contract/errors.js'
import type { LogParts } from './log-parts.js'
import type { CheckedOptions } from './options.js'
import type { StoreLoss } from './store/store-watch.js'

export class LogLifecycle {
  readonly #parts: LogParts
  readonly #onClose: () => void
  readonly #appends = new Set<Promise<unknown>>()
  readonly #trims = new Set<Promise<unknown>>()
  #hasUpkeep = false
  #closing: Promise<void> | undefined
  #cleanUp: Promise<void> | undefined

  constructor(parts: LogParts, onClose: () => void) {
    this.#parts = parts
    this.#onClose = onClose
  }

  async begin({ readOnly }: CheckedOptions): Promise<void> {
    const { feed, time, committer, space, labels, format, store } = this.#parts
    try {
      await feed.findEnd()
      await this.#parts.history.load()
      await this.#parts.earlyRetentions.load()
      await labels.load(format.has('attributes'))
      await this.#parts.times.load(format.has('times'))
      await this.#parts.erasures.load()
    } catch (error) {
      feed.close()
      this.#parts.erasures.stop()
      throw error
    }
    store.onLoss((loss) => {
      // If this fails, the next opening reports what is wrong with the store.
      this.#cleanUp = this.#lose(loss).catch(() => undefined)
    })
    space.start()
    // A log that only reads needs that day too, for its floors.
    if (readOnly === undefined || feed.lastId > 0n)
      this.#parts.upgradeDay.begin(this.#parts.history.unmarkedName)
    if (readOnly !== undefined) return void committer.close(readOnly)
    time.begin(feed.lastId)
    if (!store.root.isOffline) return this.startUpkeep()
    this.#parts.access.onlyReads = true
    store.root.on('write', this.startUpkeep)
  }

  /** Starts the work that writes by itself. */
  readonly startUpkeep = (): void => {
    const { store, retention, labelMerges, blockMerges } = this.#parts
    if (this.#hasUpkeep || this.#closing !== undefined) return
    this.#hasUpkeep = true
    this.#parts.access.onlyReads = false
    store.root.off('write', this.startUpkeep)
    this.#parts.erasures.insist()
    retention.start()
    labelMerges.start()
    blockMerges.start()
    this.#parts.timeMerges.start()
    this.findWaiting()
  }

  findWaiting(): void {
    if (this.#hasUpkeep && this.#parts.format.has('schedules')) this.#parts.dueTimer.start()
  }

  /** Makes closing wait for an append that still reads after its commit. */
  finish<Result>(append: Promise<Result>): Promise<Result> {
    return keptIn(this.#appends, append)
  }

  /** Lets a trim read and write until its end, even if the log closes meanwhile. */
  finishTrim<Result>(trim: () => Promise<Result>): Promise<Result> {
    return keptIn(this.#trims, this.#parts.access.finish(trim))
  }

  close(): Promise<void> {
    return (this.#closing ??= this.#close())
  }

  /** Ends all calls. A log whose store was cleared does not close by itself, because that would close the store. */
  async #lose({ type, error, removeRemains }: StoreLoss): Promise<void> {
    const { access, committer, store } = this.#parts
    const isFirstLoss = this.#cleanUp === undefined
    if (isFirstLoss) {
      access.close(() => copyOfError(error))
      this.#parts.fail(error)
    }
    // If it need not wait, the rest comes before the application's next use of the database.
    if (committer.isWriting) await store.written()
    if (type === 'cleared') return removeRemains?.()
    store.release()
    this.close().catch(() => undefined)
  }

  /** Call this when the program ends, after its consumers. A replica closes with each change of the leader, and lives on. */
  async applyRetention(): Promise<void> {
    const { access, committer, counts, retention, store } = this.#parts
    if (!this.#hasUpkeep || store.root.localCopy !== undefined) return
    await committer.settled()
    if (counts.events > 0 && committer.failure === undefined)
      await access.finish(() => retention.runIfNeverRun())
  }

  async #close(): Promise<void> {
    const { retention, groups, committer, recent, feed, space, store, labelMerges, blockMerges } =
      this.#parts
    this.#parts.access.close()
    store.root.beginClose?.()
    this.#parts.throttle.end()
    await this.#parts.dueTimer.close()
    await retention.close()
    await labelMerges.close()
    await blockMerges.close()
    await this.#parts.timeMerges.close()
    await this.#parts.packs.close()
    await groups.close(closedError())
    await this.#parts.reports.settled()
    await this.#parts.cursors.queued()
    await Promise.allSettled(this.#trims)
    await this.applyRetention()
    await this.#parts.erasures.close()
    await committer.close(closedError)
    await Promise.allSettled(this.#appends)
    recent.close(closedError())
    await space.close()
    this.#parts.removals.close()
    feed.close()
    await this.#cleanUp
    await store.close()
    this.#onClose()
  }
}

/** Not an async function, whose frame would push the program's own call out of an error's stack. */
function keptIn<Result>(calls: Set<Promise<unknown>>, call: Promise<Result>): Promise<Result> {
  calls.add(call)
  return call.finally(() => calls.delete(call))
}
