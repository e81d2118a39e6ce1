/** Starts and stops the plain log and its plugins, in the order in which they need each other. */
import { type GoetheError, closedError, copyOfError } from '../contract/errors.js'
import { PendingCalls } from '../contract/support/pending-calls.js'
import type { LogReading } from './log-reading.js'
import { type LogState, loadState } from './log-state.js'
import type { LogWriting } from './log-writing.js'
import type { CheckedOptions } from './options.js'
import type { StoreLoss } from './store/store-watch.js'

/** The steps of a log's life, in their order. The log takes each step with one plugin after the other. */
export interface Plugin {
  /** Reads what the plugin needs at once. The log may be read-only. */
  load?(): Promise<void>
  /** The log could not be opened, and takes no further step. */
  abandon?(): void
  /** Starts the background work that writes. A read-only log leaves out this step. */
  start?(): void
  /** No event will come any more, because a write or the store has failed. */
  fail?(error: GoetheError): void
  /** Another writer is about to take this log's place, and waits for the last writes. */
  handOver?(reason: GoetheError): Promise<void>
  /** Stops the background work. The log takes no new calls, but it still writes. */
  stop?(): Promise<void>
  /** Makes the last writes. All plugins have stopped, and all cursors are stored. */
  finish?(): Promise<void>
  /** The log writes no more, and closes its store next. */
  close?(): Promise<void>
}

export class LogLifecycle {
  /** Closing waits for these appends, which still read after their commits. */
  readonly appends = new PendingCalls()
  readonly #state: LogState
  readonly #writing: LogWriting
  readonly #reading: LogReading
  readonly #onClose: () => void
  #plugins: readonly Plugin[] = []
  #isStarted = false
  #isStoreGone = false
  #closing: Promise<void> | undefined
  #cleanUp: Promise<void> | undefined

  constructor(state: LogState, writing: LogWriting, reading: LogReading, onClose: () => void) {
    this.#state = state
    this.#writing = writing
    this.#reading = reading
    this.#onClose = onClose
  }

  /** True once the background work has started. */
  get isStarted(): boolean {
    return this.#isStarted
  }

  async begin({ readOnly }: CheckedOptions, plugins: readonly Plugin[]): Promise<void> {
    const { store, feed, time } = this.#state
    const { access, committer } = this.#writing
    this.#plugins = plugins
    store.onFailure((error) => this.#loseStore(error))
    store.root.whenReplaced?.((reason) => this.#handOver(reason))
    try {
      await loadState(this.#state)
      for (const plugin of plugins) if (plugin.load) await plugin.load()
    } catch (error) {
      feed.close()
      for (const plugin of plugins) plugin.abandon?.()
      throw error
    }
    store.onLoss((loss) => {
      // If this fails, the next opening reports what is wrong with the store.
      this.#cleanUp = this.#endAfterLoss(loss).catch(() => undefined)
    })
    if (readOnly !== undefined) return void committer.close(readOnly)
    time.begin(feed.lastId)
    if (!store.root.isOffline) return this.start()
    // A directory without its bucket starts only when the program has written.
    access.onlyReads = true
    store.root.on('write', this.start)
  }

  /** Starts the work that writes by itself, unless it has started. */
  readonly start = (): void => {
    if (this.#isStarted || this.#closing !== undefined) return
    this.#isStarted = true
    this.#writing.access.onlyReads = false
    this.#state.store.root.off('write', this.start)
    for (const plugin of this.#plugins) plugin.start?.()
  }

  /**
   * After a failed write, no event will come for those who wait, but the stored ones can still be read. A member of a
   * cluster keeps those who wait, because it opens its log again as soon as the cluster takes writes.
   */
  endWaits(failure: GoetheError): void {
    const { store, recent } = this.#state
    if (this.#isStoreGone || store.root.localCopy !== undefined) return
    for (const plugin of this.#plugins) plugin.fail?.(failure)
    recent.endWaits(failure)
  }

  close(): Promise<void> {
    return (this.#closing ??= this.#close())
  }

  async #close(): Promise<void> {
    const { store, recent, feed } = this.#state
    const { access, committer, cursors } = this.#writing
    access.close()
    store.root.beginClose?.()
    for (const plugin of this.#plugins) await plugin.stop?.()
    await cursors.queued()
    for (const plugin of this.#plugins) await plugin.finish?.()
    await committer.close(closedError)
    await this.appends.settled()
    recent.close(closedError())
    for (const plugin of this.#plugins) await plugin.close?.()
    this.#reading.removals.close()
    feed.close()
    await this.#cleanUp
    await store.close()
    this.#onClose()
  }

  async #handOver(reason: GoetheError): Promise<void> {
    // Clients of a server retry this code, so their live readers continue on the next writer.
    if (reason.code === 'GOETHE_UNAVAILABLE') this.#state.recent.endWaits(reason)
    await Promise.all(this.#plugins.flatMap((plugin) => plugin.handOver?.(reason) ?? []))
  }

  /** The store is gone, so nothing can be written or read any more. */
  #loseStore(error: GoetheError): void {
    this.#isStoreGone = true
    this.#writing.committer.fail(error)
    this.#reading.blocks.close()
    for (const plugin of this.#plugins) plugin.fail?.(error)
    this.#state.recent.close(error)
  }

  /**
   * Ends all calls after the application has closed or cleared the database. A log whose store was cleared does not
   * close by itself, because that would close the store.
   */
  async #endAfterLoss({ type, error, removeRemains }: StoreLoss): Promise<void> {
    const { store } = this.#state
    const { access, committer } = this.#writing
    const isFirstLoss = this.#cleanUp === undefined
    if (isFirstLoss) {
      access.close(() => copyOfError(error))
      this.#loseStore(error)
    }
    // If it need not wait, the rest comes before the application's next use of the database.
    if (committer.isWriting) await store.written()
    if (type === 'cleared') return removeRemains?.()
    store.release()
    this.close().catch(() => undefined)
  }
}
