/**
 * Builds the event index if the store has none or an outdated one, and merges its sorted files, the runs.
 *
 * A *posting* is an entry of the index, and a *removal* hides the postings of a block in earlier runs. A *purge* writes
 * those runs again, so that a run with many removals can drop them. `builtTo` is the last key that a build has indexed,
 * and undefined once the index is complete. `generation` changes whenever the index is discarded. A checkpoint stores
 * the progress. `splitKeys` works around a fault of LevelDB by which a deleted key may return: `mend` writes such keys
 * again, and a step that may have read one does not count.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { Serial } from '@goethe/core/internal/support'
import type { FileProblem } from '../damage.js'
import { postingWords } from '../format/posting.js'
import { EventIndexDamage } from '../format/run-format.js'
import { runsToMerge, runsToPurge } from '../event-index/run-merges.js'
import type { Run } from '../event-index/run.js'
import { freeBytesIn, hasCode } from '../system/files.js'
import { LevelView } from '../leveldb/level-view.js'
import type { StoreParts } from '../store-parts.js'
import type { Checkpoints } from './checkpoints.js'
import { compareEventIndex } from './compare-event-index.js'
import { storedBlocks } from './stored-blocks.js'
import type { TableChecks } from './table-checks.js'

const closingPostingsMax = 2 ** 18

/** The build waits unless the disk has room for a few more runs. */
const buildRoomBytes = 16 * 1024 * 1024

/** A process may end without closing. So the build stores its progress after this time, and then ever more rarely. */
const firstProgressMs = 250

export class EventIndexUpkeep {
  readonly #readers = new Serial()

  constructor(
    private readonly parts: StoreParts,
    private readonly checkpoints: Checkpoints,
    private readonly tables: TableChecks,
    private readonly signal: AbortSignal,
  ) {}

  /** True if the last process has left work undone, without which each search costs more. */
  get isDue(): boolean {
    const { builtTo, runs } = this.parts.events
    return builtTo !== undefined || runsToPurge(runs) !== undefined
  }

  /** Continues where the last process has stopped. */
  async build(): Promise<void> {
    const { events } = this.parts
    while (events.builtTo !== undefined) {
      await this.#buildToEnd(undefined)
      const { generation } = events
      // LevelDB takes a damaged page for missing keys.
      await this.tables.expectIntact()
      await this.#buildToEnd(generation)
      await this.checkpoints.make()
    }
  }

  /** A process that lives for a moment adds a run, and would abort each merge. So it does a small one at its end. */
  async mergeAtClosing(): Promise<void> {
    const runs = runsToMerge(this.parts.events.runs, closingPostingsMax)
    if (runs !== undefined) await this.#merge(runs, false, undefined)
  }

  /** Merges until no merge is worth it, and deletes the files that the event index no longer uses. */
  async merge(): Promise<void> {
    const { events } = this.parts
    const { signal } = this
    await events.files.sweep()
    for (;;) {
      const merged = runsToMerge(events.runs)
      const purge = runsToPurge(events.runs)
      if (merged !== undefined) await this.#merge(merged, false, signal)
      else if (purge === undefined) break
      else {
        for (const run of purge.targets) await this.#merge([run], false, signal)
        await this.#merge([purge.run], true, signal)
      }
    }
  }

  /** Compares the event index with the blocks. Discards it if a run is damaged. */
  check(): Promise<FileProblem | undefined> {
    return this.#readRuns(() => compareEventIndex(this.parts, this.signal))
  }

  async #merge(
    runs: readonly Run[],
    dropsRemovals: boolean,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const { events } = this.parts
    await this.#expectRoom(
      runs.reduce((sum, { facts }) => sum + 4 * postingWords * facts.postings, 0),
    )
    await this.#readRuns(() => events.merge(runs, dropsRemovals, signal))
    await this.checkpoints.store()
    await events.files.sweep()
  }

  /** The event index must not take the room that appends need. After the rejection, its job tries again later. */
  async #expectRoom(bytes: number): Promise<void> {
    const { segments, reserveBytes } = this.parts
    if ((await freeBytesIn(segments.directory)) < reserveBytes + 2 * bytes)
      throw new Error('The disk has no room for the event index; free some space')
  }

  /** A merge closes its runs, so one task reads them at a time. */
  #readRuns<Result>(read: () => Promise<Result>): Promise<Result | undefined> {
    const { events } = this.parts
    return this.#readers.run(async () => {
      const { generation } = events
      try {
        return await read()
      } catch (error) {
        if (generation !== events.generation) return undefined
        if (!(error instanceof EventIndexDamage) && !hasCode(error, 'EIO')) throw error
        events.discard()
        return undefined
      }
    })
  }

  /** Pauses for as long as each step took. The event index is then complete if it still has the generation `checked`. */
  async #buildToEnd(checked: number | undefined): Promise<void> {
    const { events, writer, splitKeys } = this.parts
    const { signal } = this
    for (let [startMs, dueMs] = [performance.now(), firstProgressMs]; ;) {
      signal.throwIfAborted()
      const tookMs = performance.now() - startMs
      if (events.isFull || tookMs > dueMs) {
        dueMs = Math.max(2 * tookMs, dueMs)
        await this.checkpoints.make()
      }
      await this.#expectRoom(buildRoomBytes)
      await splitKeys.mend()
      const begunMs = performance.now()
      const isAtEnd = await writer.exclusively(async () => {
        const hasEnded = await this.#step()
        if (hasEnded && events.generation === checked) events.complete()
        return hasEnded
      })
      if (isAtEnd) return
      await delay(performance.now() - begunMs, undefined, { signal, ref: false })
    }
  }

  /** Indexes the next blocks. Resolves with true if no more follow. */
  async #step(): Promise<boolean> {
    const { events, writer, splitKeys } = this.parts
    const { builtTo, generation } = events
    if (writer.failure !== undefined) throw writer.failure
    if (builtTo === undefined) return true
    const { blocks, isAtEnd } = await storedBlocks(this.parts, new LevelView(this.parts), builtTo)
    if ((await splitKeys.arePending()) || generation !== events.generation) return false
    for (const { key, value, location } of blocks) events.extend(key, value, location)
    return isAtEnd
  }
}
