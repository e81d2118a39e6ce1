/**
 * Keeps the file `state`. Its checkpoint moves only when LevelDB has proven that its tables have all writes before it.
 *
 * A *group* is one numbered write in a segment. The `proof` says that LevelDB needed no log before `firstLog` when the
 * checkpoint was at that group. `hold` is the stored name of the position up to which a bucket has the groups.
 */
import { mkdir } from 'node:fs/promises'
import { dirname } from 'node:path'
import { assert } from '@goethe/core/internal/basics'
import { Serial } from '@goethe/core/internal/support'
import { hasCode, syncDirectory } from '../system/files.js'
import { type LevelFiles, listLevelFiles } from '../leveldb/check-files.js'
import type { Compaction } from '../leveldb/compacted-tables.js'
import { type KeyRange, flushLevel, flushMayCompact } from '../leveldb/flush.js'
import type { StoreParts } from '../store-parts.js'
import { type StoreState, writeState } from '../format/store-state.js'

/** Both reject if a compaction gives damage a valid checksum. */
interface CompactionChecks {
  before(compaction: Compaction): Promise<void>
  /** Checks the compactions that have ended. */
  after(): Promise<void>
}

export class Checkpoints {
  readonly #parts: StoreParts
  readonly #checks: CompactionChecks
  readonly #writes = new Serial()
  #state: StoreState
  #begun = 0
  #stored = 0

  constructor(parts: StoreParts, state: StoreState, checks: CompactionChecks) {
    this.#parts = parts
    this.#checks = checks
    // A replay may repeat writes that the tables have, and then counts their bytes wrongly.
    this.#state = { ...state, mustCount: state.isClean ? state.mustCount : true }
  }

  get state(): StoreState {
    return this.#state
  }

  /** Notes on the disk that the store needs recovery unless it is closed. */
  async beforeFirstWrite(): Promise<void> {
    const { segments, directory } = this.#parts
    if (segments.current !== undefined) return this.store({ isClean: false })
    // With `recursive`, Node.js would try for ever in a directory that has just been removed.
    await mkdir(segments.address()).catch((error: unknown) => {
      if (!hasCode(error, 'EEXIST')) throw error
    })
    await syncDirectory(directory.pathOf())
    await syncDirectory(dirname(directory.path)).catch((error: unknown) => {
      // Somebody else has created the directory then.
      if (!hasCode(error, 'EACCES', 'EPERM', 'EROFS')) throw error
    })
    const { firstLog } = (await listLevelFiles(directory.pathOf())) as LevelFiles
    await this.store({ isClean: false, proof: { group: 0, firstLog } })
  }

  /** Has LevelDB write its buffer to a table and compact a range, and stores the position up to which the tables have all writes. */
  async make(range?: KeyRange, changes: Partial<StoreState> = {}): Promise<void> {
    const { writer, level, segments, watermark, splitKeys, events } = this.#parts
    if (range !== undefined || flushMayCompact(level)) await this.#checks.before(range ?? 'level 0')
    let turn = 0
    let writeRun: () => Promise<void>
    const { result: firstLog, ...reached } = await writer.flush(
      () => {
        turn = ++this.#begun
        writeRun = events.freeze(writer.applied.group)
      },
      async () => {
        const written = await flushLevel(level, range)
        // The event index writes second, because LevelDB needs the space more if the disk is nearly full.
        await writeRun()
        return written
      },
    )
    // A compaction may split the versions of a key between two tables, and an old one could then return.
    await splitKeys.mend()
    // The caller may free or erase what LevelDB no longer points to.
    await this.#checks.after()
    // A directory without segments must stay usable for ClassicLevel.
    if (segments.current === undefined) return
    const { group } = reached.flushed
    await this.#writes.run(async () => {
      // Two flushes may run at the same time, and the earlier one may end last.
      if (turn < this.#stored) return this.#write(changes)
      assert(group >= this.#state.flushed.group, 'the checkpoint never moves back')
      await this.#write({ ...reached, proof: { group, firstLog }, ...changes })
      this.#stored = turn
      watermark.noteCheckpoint(group)
    })
  }

  /** Changes what the store remembers. It also forgets the segments that were detached. */
  store(changes: Partial<StoreState> = {}): Promise<void> {
    return this.#writes.run(() => this.#write(changes))
  }

  /** Resolves when `state` has the changes so far. */
  settled(): Promise<void> {
    return this.#writes.settled()
  }

  async #write(changes: Partial<StoreState>): Promise<void> {
    const { segments, backlog, events } = this.#parts
    const state = { ...this.#state, ...changes, hold: backlog.next, erasing: segments.erasing }
    state.segments = state.segments.filter(({ number }) => segments.has(number))
    state.events = events.stateAt(state.flushed.group)
    await writeState(segments.address(), state)
    this.#state = state
    backlog.noteStored(state.hold)
  }
}
