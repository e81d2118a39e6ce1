/**
 * Sorts events by their times, with an external merge sort. Whenever its memory is full, it writes those events to a
 * temporary file as a sorted run. At the end it merges the runs. Events with the same time keep their order,
 * unless the input is newest first.
 */
import { PriorityQueue } from '@goethe/core/internal/level'
import { InputError } from '../input-error.js'
import type { InputEvent } from '../events/new-event.js'
import { SortFile } from './sort-file.js'
import {
  type PlacedEvent,
  decodeRecord,
  encodeRecord,
  headerBytes,
  sizeOfRecord,
  timeOfRecord,
} from './sort-record.js'

/** The process needs several times as much, because the garbage collector frees a written run late. */
const defaultRunBytes = 16 * 1024 * 1024
/** About how much memory the objects around a record take. */
const entryBytes = 200

export class EventSorter {
  /** How many events were added. */
  count = 0
  readonly #runBytes: number
  readonly #newestFirst: boolean
  readonly #file = new SortFile()
  readonly #runs: Run[] = []
  readonly #entries: { time: bigint; record: Buffer }[] = []
  #bytes = 0

  /** With `newestFirst`, events with the same time come out in reverse order. */
  constructor(runBytes = defaultRunBytes, options: { newestFirst?: boolean | undefined } = {}) {
    this.#newestFirst = options.newestFirst ?? false
    this.#runBytes = runBytes
  }

  async add(event: InputEvent, place: string): Promise<void> {
    const { time } = event
    if (time === undefined) {
      throw new InputError(`${place} has no time, so --sort cannot place it`, {
        advice: 'Give each event a time or an id, or leave out --sort',
      })
    }
    const record = encodeRecord(time, { event, place })
    this.#entries.push({ time, record })
    this.count++
    this.#bytes += record.length + entryBytes
    if (this.#bytes >= this.#runBytes) await this.#writeRun()
  }

  /** Yields the events, oldest first. Call it once, after the last `add`. */
  async *sorted(signal: AbortSignal): AsyncGenerator<PlacedEvent> {
    for await (const record of this.#runs.length === 0 ? this.#takeSorted() : this.#merged()) {
      signal.throwIfAborted()
      yield decodeRecord(record)
    }
  }

  /** Frees the temporary file. */
  close(): Promise<void> {
    return this.#file.close()
  }

  #takeSorted(): Buffer[] {
    this.#bytes = 0
    if (this.#newestFirst) this.#entries.reverse()
    return this.#entries
      .splice(0)
      .sort((one, other) => (one.time < other.time ? -1 : Number(one.time > other.time)))
      .map(({ record }) => record)
  }

  async #writeRun(): Promise<void> {
    const start = this.#file.sizeBytes
    await this.#file.append(Buffer.concat(this.#takeSorted()))
    this.#runs.push(new Run(this.#file, start, this.#file.sizeBytes))
  }

  async *#merged(): AsyncGenerator<Buffer> {
    await this.#writeRun()
    const runs = this.#newestFirst ? [...this.#runs].reverse() : this.#runs
    // The runs share the memory of one. Only the header of each next record is needed, however large the events are.
    const aheadBytes = Math.ceil(this.#runBytes / runs.length)
    const queue = new PriorityQueue<{ index: number; size: number; order: bigint }>(
      ({ order }) => order,
    )
    const enqueue = async (index: number): Promise<void> => {
      if (runs[index]!.isDone) return
      const header = await runs[index]!.peek(headerBytes, aheadBytes)
      // If two events have the same time, the order of their runs decides.
      const order = timeOfRecord(header) * BigInt(runs.length) + BigInt(index)
      queue.add({ index, size: sizeOfRecord(header), order })
    }
    for (const index of runs.keys()) await enqueue(index)
    for (let next = queue.take(); next !== undefined; next = queue.take()) {
      const run = runs[next.index]!
      yield await run.peek(next.size, aheadBytes)
      run.skip(next.size)
      await enqueue(next.index)
    }
  }
}

const noBytes: Buffer = Buffer.alloc(0)

/** Reads one run from the file. */
class Run {
  readonly #file: SortFile
  readonly #end: number
  #position: number
  #ahead = noBytes

  constructor(file: SortFile, start: number, end: number) {
    this.#file = file
    this.#position = start
    this.#end = end
  }

  get isDone(): boolean {
    return this.#position === this.#end
  }

  /** Returns the next bytes. If it has to read them, it reads at least `aheadBytes`. */
  async peek(length: number, aheadBytes: number): Promise<Buffer> {
    if (this.#ahead.length < length) {
      const wanted = Math.min(Math.max(length, aheadBytes), this.#end - this.#position)
      this.#ahead = await this.#file.read(this.#position, wanted)
    }
    return this.#ahead.subarray(0, length)
  }

  skip(length: number): void {
    this.#position += length
    // Even an empty view would keep the memory of a large event.
    this.#ahead = length === this.#ahead.length ? noBytes : this.#ahead.subarray(length)
  }
}
