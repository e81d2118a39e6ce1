/** The files of a store, in the order in which they were written. */
import { mkdir, readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { GoetheError, type SegmentSpace } from '@goethe/core'
import { closeFile, openFile, syncDirectory } from './files.js'
import { Pace } from './pace.js'
import { Readers } from './readers.js'
import { Segment, damageAt, segmentName, segmentNumber } from './segment.js'
import { type SegmentFacts, type StoreState, stateName } from './store-state.js'

/** Segments whose files stay open between reads. */
const openMax = 64

export class Segments {
  readonly directory: string
  /** Those who read values, which must not disappear meanwhile. */
  readonly readers = new Readers()
  readonly #mark: Uint8Array
  readonly #reads = new Pace(2)
  readonly #segments = new Map<number, Segment>()
  #current: Segment | undefined
  /** The number of the next segment, once its file exists. */
  #prepared: Promise<number | undefined> | undefined
  /**
   * The last segment whose name is known to survive a loss of power. A killed process may have left
   * others.
   */
  #named = 0
  #reclaimedBytes = 0
  /** The current segment, and earlier ones whose end may not be durable. */
  readonly #unsynced = new Set<Segment>()
  /** Segments that only earlier readers still need. */
  readonly #removed = new Map<number, Segment>()

  private constructor(directory: string, mark: Uint8Array) {
    this.directory = directory
    this.#mark = mark
  }

  /**
   * Finds the segments in a directory. Rejects with GOETHE_CORRUPT if one is missing, or if there are some
   * although the store `isNew`: then it has lost its state.
   */
  static async open(
    directory: string,
    { mark, flushed, isClean, segments: known }: StoreState,
    isNew: boolean,
  ): Promise<Segments> {
    await mkdir(directory, { recursive: true })
    const segments = new Segments(directory, mark)
    const numbers = (await readdir(directory)).flatMap((name) => segmentNumber(name) ?? []).sort(by)
    // The state is durable before the first segment begins.
    if (isNew && numbers.length > 0) throw missing(join(directory, stateName))
    const sealed = new Map(
      known.map(({ number, end }) => [number, number < flushed.segment ? end : undefined]),
    )
    for (const number of numbers) {
      const segment = segments.#add(number)
      segment.end = sealed.get(number) ?? (await stat(segment.path)).size
      segment.durable = segment.end
    }
    for (const { number, live, hasUnused } of known) {
      const segment = segments.#segments.get(number)
      if (segment === undefined) throw missing(join(directory, segmentName(number)))
      segment.live = live
      segment.hasUnused = hasUnused
    }
    const last = segments.#segments.get(flushed.segment)
    if (flushed.group > 0 && last === undefined) {
      throw missing(join(directory, segmentName(flushed.segment)))
    }
    if (last !== undefined && last.end < flushed.offset) {
      throw damageAt(
        last,
        { offset: last.end },
        `it ends there, but ${flushed.offset} bytes were durable`,
      )
    }
    // The process may have ended before it removed the zeros at the end.
    if (isClean && last !== undefined) last.end = flushed.offset
    return segments
  }

  /** The segment to write to; undefined before the first one. */
  get current(): Segment | undefined {
    return this.#current
  }

  /** True if everything before the current segment is durable, and the name of its file too. */
  get isSyncedBefore(): boolean {
    return this.#unsynced.size <= 1 && this.#isNamed
  }

  get all(): Segment[] {
    return [...this.#segments.values()]
  }

  get space(): SegmentSpace {
    const space = { bytes: 0, usedBytes: 0, reclaimedBytes: this.#reclaimedBytes, damaged: 0 }
    for (const { end, live, isDamaged } of this.#segments.values()) {
      space.bytes += end
      space.usedBytes += live
      if (isDamaged) space.damaged++
    }
    return space
  }

  get facts(): SegmentFacts[] {
    return this.all.map(({ number, end, live, hasUnused }) => ({ number, end, live, hasUnused }))
  }

  /** Finds a segment, also a removed one that a reader may still need. */
  find(number: number): Segment | undefined {
    const segment = this.#segments.get(number) ?? this.#removed.get(number)
    if (segment !== undefined && !segment.isOpen) this.#closeSome()
    return segment
  }

  /** Makes everything durable that was written. */
  async sync(): Promise<void> {
    if (!this.#isNamed) await this.#syncNames(this.#current!.number)
    for (const segment of this.#unsynced) {
      await segment.sync()
      // It may have grown during the sync.
      if (segment !== this.#current && segment.durable >= segment.end)
        this.#unsynced.delete(segment)
    }
  }

  /**
   * Creates the file of the next segment and makes its name durable, so that synced writes to it need not
   * wait for that.
   */
  prepare(): void {
    this.#prepared ??= this.#prepare()
  }

  /** Begins the next segment. The next `sync` makes its name durable. */
  async begin(): Promise<Segment> {
    const number = (await this.#prepared) ?? (await this.#create())
    this.#prepared = undefined
    return this.#add(number)
  }

  async #prepare(): Promise<number | undefined> {
    try {
      const number = await this.#create()
      await this.#syncNames(number)
      return number
    } catch {
      // `begin` tries again.
      return undefined
    }
  }

  async #create(): Promise<number> {
    const number = (this.current?.number ?? 0) + 1
    // The file may exist, without data, after a failure to make its name durable.
    await closeFile(await openFile(this.#pathOf(number), 'w'))
    return number
  }

  /** Makes the names of all files durable. `last` is the number of the last one that exists. */
  async #syncNames(last: number): Promise<void> {
    await syncDirectory(this.directory)
    this.#named = Math.max(this.#named, last)
  }

  get #isNamed(): boolean {
    return this.#current === undefined || this.#current.number <= this.#named
  }

  #pathOf(number: number): string {
    return join(this.directory, segmentName(number))
  }

  /** Drops segments that a crash has left behind a cut-off write. */
  async drop(segments: readonly Segment[]): Promise<void> {
    for (const segment of segments) {
      this.#segments.delete(segment.number)
      this.#unsynced.delete(segment)
      await segment.close()
      await rm(segment.path)
    }
    if (segments.length > 0) await syncDirectory(this.directory)
    this.#current = this.all.at(-1)
  }

  has(number: number): boolean {
    return this.#segments.has(number)
  }

  /** Takes out segments that nothing refers to. Only readers that began earlier still find them. */
  detach(segments: readonly Segment[]): void {
    for (const segment of segments) {
      this.#segments.delete(segment.number)
      this.#reclaimedBytes += segment.end
      this.#removed.set(segment.number, segment)
    }
  }

  /** Removes the files of segments that were taken out, once nobody reads from them. */
  remove(segments: readonly Segment[]): void {
    this.readers.afterAll(async () => {
      for (const segment of segments) {
        this.#removed.delete(segment.number)
        await segment.close()
        await rm(segment.path, { force: true })
      }
    })
  }

  async close(): Promise<void> {
    await this.readers.settled()
    const unused = await this.#prepared
    // If this fails, the next process finds an empty segment.
    if (unused !== undefined) await rm(this.#pathOf(unused)).catch(() => undefined)
    await this.#current?.trim().catch(() => undefined)
    await Promise.all([...this.all, ...this.#removed.values()].map((segment) => segment.close()))
  }

  #add(number: number): Segment {
    const segment = new Segment(this.#pathOf(number), number, this.#mark, this.#reads)
    this.#segments.set(number, segment)
    this.#current = segment
    this.#unsynced.add(segment)
    return segment
  }

  #closeSome(): void {
    const open = this.all.filter(({ isOpen }) => isOpen)
    if (open.length < openMax) return
    const { current } = this
    for (const segment of open.slice(0, open.length / 2)) {
      if (segment !== current && segment.isIdle) void segment.close()
    }
  }
}

function by(one: number, other: number): number {
  return one - other
}

function missing(path: string): GoetheError {
  return new GoetheError('GOETHE_CORRUPT', `The store is damaged: ${path} is missing`)
}
