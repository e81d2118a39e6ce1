/** The background work of an open store: checkpoints, freeing space, and erasing. */
import { eraseUnused } from './erasure.js'
import { type KeyRange, flushLevel } from './leveldb/flush.js'
import { type StoreParts, evacuate } from './reclaim.js'
import { unlessDamaged } from './segment.js'
import { type StoreState, writeState } from './store-state.js'

type Bytes = Uint8Array

/** Space is freed once deletions pause this long. Earlier, the store would copy what is deleted next. */
const unusedDelayMs = 1000

export class Upkeep {
  readonly #parts: StoreParts
  readonly #segmentBytes: number
  #state: StoreState
  #storing: Promise<void> = Promise.resolve()
  /** The last flush, or the space that it frees. It never rejects. */
  #upkeep: Promise<void> | undefined
  #isDue = false
  #unusedBytes = 0
  #unusedTimer: NodeJS.Timeout | undefined
  #trimmedTimer: NodeJS.Timeout | undefined
  /** The first segment that the journal needed at the last checkpoint. */
  #needed = 0
  /** True if a caller has asked for an erasure that has not begun yet. */
  #mustErase = false
  #isErasureDue = false
  /** The erasure in progress. It never rejects. */
  #erasing: Promise<void> | undefined
  #isClosing = false

  constructor(parts: StoreParts, state: StoreState, segmentBytes: number) {
    this.#parts = parts
    this.#state = state
    this.#segmentBytes = segmentBytes
    if (state.mustErase) this.#erase()
  }

  /** Notes on the disk that the store needs recovery unless it is closed. */
  beforeFirstWrite(): Promise<void> {
    return this.#store({ isClean: false })
  }

  /** Begins a checkpoint, and frees space after it. */
  begin(): void {
    this.#isDue = true
    this.#unusedBytes = 0
    this.#upkeep ??= this.#maintain().finally(() => {
      this.#upkeep = undefined
    })
  }

  /** Frees the space of deleted values also if nothing more is written. */
  noteUnused(bytes: number): void {
    this.#unusedBytes += bytes
    if (!this.#hasUnused || this.#isClosing) return
    this.#unusedTimer ??= setTimeout(() => this.begin(), unusedDelayMs).unref()
    this.#unusedTimer.refresh()
  }

  /** Frees and erases the segments that the journal no longer needs. */
  noteTrimmed(): void {
    if (this.#trimmedTimer !== undefined || this.#isClosing) return
    const look = async (): Promise<void> => {
      this.#trimmedTimer = undefined
      if ((await this.#parts.writer.firstNeeded()) > this.#needed) this.begin()
    }
    this.#trimmedTimer = setTimeout(() => void look().catch(nothing), unusedDelayMs).unref()
  }

  async compact(start: Bytes, end: Bytes, erases: boolean): Promise<void> {
    await this.#flush([start, end])
    if (!erases || !this.#parts.segments.all.some(({ hasUnused }) => hasUnused)) return
    this.#mustErase = true
    this.#erase()
  }

  /** Ends all writes, and makes a last checkpoint. */
  async close(): Promise<void> {
    const { writer } = this.#parts
    await writer.close()
    // A command that trims a directory closes it at once.
    if (this.#hasUnused) {
      this.begin()
      await this.#upkeep
    }
    this.#isClosing = true
    clearTimeout(this.#unusedTimer)
    clearTimeout(this.#trimmedTimer)
    await this.#upkeep
    await this.#erasing
    if (this.#mustErase) await this.#store({ mustErase: true, eraseBefore: undefined })
    if (this.#state.isClean || writer.failure !== undefined) return
    await this.#store({ ...(await this.#flush()), isClean: true })
  }

  get #hasUnused(): boolean {
    return this.#unusedBytes >= this.#segmentBytes / 2
  }

  /** Changes what the store remembers, one change at a time. */
  #store(changes: Partial<StoreState>): Promise<void> {
    const { segments } = this.#parts
    const store = async (): Promise<void> => {
      const before = this.#state
      // Two flushes may run at the same time, and the earlier one may end last.
      const isOutdated = (changes.flushed?.group ?? Infinity) < before.flushed.group
      const { flushed, segments: facts } = isOutdated ? before : { ...before, ...changes }
      const kept = facts.filter(({ number }) => segments.has(number))
      this.#state = { ...before, ...changes, flushed, segments: kept }
      await writeState(segments.directory, this.#state)
    }
    const stored = this.#storing.then(store)
    this.#storing = stored.catch(nothing)
    return stored
  }

  /**
   * Has LevelDB write its buffer to a table, and compact a range. Resolves with the place up to which the
   * tables have everything.
   */
  #flush(range?: KeyRange): Promise<Pick<StoreState, 'flushed' | 'segments'>> {
    const { writer, index } = this.#parts
    return writer.flush(async () => void (await flushLevel(index, range)))
  }

  /** Has LevelDB write a table, and frees the space that nobody uses any more. */
  async #maintain(): Promise<void> {
    const { segments, writer } = this.#parts
    try {
      while (this.#isDue && !this.#isClosing) {
        this.#isDue = false
        const needed = await writer.firstNeeded()
        if (needed > this.#needed && this.#state.mustErase) this.#erase()
        this.#needed = needed
        const done = await this.#flush()
        await this.#store(done)
        const sealed = segments.all.filter(
          ({ number }) => number < Math.min(needed, done.flushed.segment),
        )
        const freed = await evacuate(this.#parts, sealed)
        if (freed.length === 0) continue
        const moved = await this.#flush()
        segments.detach(freed)
        await this.#store(moved)
        segments.remove(freed)
      }
    } catch {
      // The next write reports a broken disk, and the next flush tries again.
    }
  }

  /** Erases in the background what nobody can read any more. */
  #erase(): void {
    this.#isErasureDue = true
    this.#erasing ??= this.#eraseAll()
      // The next erasure tries again, at the latest when the store opens.
      .catch(nothing)
      .finally(() => {
        this.#erasing = undefined
        if (this.#isErasureDue && !this.#isClosing) this.#erase()
      })
  }

  async #eraseAll(): Promise<void> {
    const { segments, writer } = this.#parts
    const left = this.#mustErase ? undefined : this.#state.eraseBefore
    this.#mustErase = false
    this.#isErasureDue = false
    await this.#upkeep
    if (left === undefined && segments.current?.hasUnused === true) await writer.rotate()
    const needed = await writer.firstNeeded()
    const done = await this.#flush()
    const eraseBefore = left ?? done.flushed.segment
    await this.#store({ ...done, mustErase: true, eraseBefore })
    let isErased = needed >= eraseBefore
    for (const segment of segments.all) {
      if (this.#isClosing) return
      if (!segment.hasUnused || segment.number >= Math.min(needed, eraseBefore)) continue
      segment.hasUnused = false
      const erasing = eraseUnused(segment, this.#parts)
      if (await unlessDamaged(segment, erasing)) continue
      segment.hasUnused = true
      isErased = false
    }
    // Otherwise the store tries again when it opens, and when the journal needs fewer segments.
    if (isErased) await this.#store({ mustErase: false })
  }
}

function nothing(): void {}
