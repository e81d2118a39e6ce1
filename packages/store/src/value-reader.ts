/** Reads the values that pointers stand for. Neighbours need only one read. */
import { crc32 } from 'node:zlib'
import { GoetheError } from '@goethe/core'
import type { Place, Pointers } from './pointer.js'
import { type Segment, damageAt } from './segment.js'
import type { Segments } from './segments.js'

/** Values this close to each other are read together. */
const gapBytesMax = 16 * 1024
const runBytesMax = 1024 * 1024

/** The property that tells the log the CRC-32 of a value, so that it need not read all bytes again. */
const knownCrc32 = Symbol.for('@goethe/core/crc32')
const notedBytesMin = 8192

interface Run {
  readonly segment: number
  readonly from: number
  to: number
  readonly members: number[]
}

export class ValueReader {
  readonly #segments: Segments
  readonly #pointers: Pointers

  constructor(segments: Segments, pointers: Pointers) {
    this.#segments = segments
    this.#pointers = pointers
  }

  /** The place that a stored value points to; undefined if it is the value itself. */
  placeOf(stored: Uint8Array | undefined): Place | undefined {
    return stored && this.#pointers.decode(stored)
  }

  /** Replaces pointers by their values. Rejects with GOETHE_CORRUPT. */
  async resolve<Stored extends Uint8Array | undefined>(
    stored: readonly Stored[],
  ): Promise<Stored[]> {
    const places = stored.map((value) => this.placeOf(value))
    const values = [...stored]
    const take = (run: Run, bytes: Buffer): void => {
      for (const member of run.members) {
        values[member] = valueIn(
          bytes,
          run,
          places[member]!,
          this.#segments,
        ) as Uint8Array as Stored
      }
    }
    const later: Run[] = []
    for (const run of runsOf(places)) {
      const bytes = this.#segmentOf(run).readNow(run.from, run.to - run.from)
      // The bytes are checked while the processor's cache has them.
      if (bytes === undefined) later.push(run)
      else take(run, bytes)
    }
    await Promise.all(
      later.map(async (run) =>
        take(run, await this.#segmentOf(run).read(run.from, run.to - run.from)),
      ),
    )
    return values
  }

  #segmentOf({ segment: number }: Run): Segment {
    const segment = this.#segments.find(number)
    if (segment === undefined) {
      throw new GoetheError(
        'GOETHE_CORRUPT',
        `The store in ${this.#segments.directory} is damaged: segment ${number} is missing`,
      )
    }
    return segment
  }
}

/** Groups the places that are read together. */
function runsOf(places: readonly (Place | undefined)[]): Run[] {
  const order = [...places.keys()].filter((index) => places[index] !== undefined)
  if (order.length > 1) {
    order.sort((one, other) => {
      const [first, second] = [places[one]!, places[other]!]
      return first.segment - second.segment || first.offset - second.offset
    })
  }
  const runs: Run[] = []
  for (const index of order) {
    const { segment, offset, length } = places[index]!
    const run = runs.at(-1)
    const isNear =
      run?.segment === segment &&
      offset - run.to <= gapBytesMax &&
      offset + length - run.from <= runBytesMax
    if (isNear) {
      run.to = Math.max(run.to, offset + length)
      run.members.push(index)
    } else runs.push({ segment, from: offset, to: offset + length, members: [index] })
  }
  return runs
}

function valueIn(bytes: Buffer, run: Run, place: Place, segments: Segments): Buffer {
  const begin = place.offset - run.from
  const value = bytes.subarray(begin, begin + place.length)
  if (value.length === place.length && crc32(value) === place.checksum) {
    return value.length < notedBytesMin
      ? value
      : Object.defineProperty(value, knownCrc32, { value: place.checksum })
  }
  const what = value.length < place.length ? 'the file ends' : 'a value does not match its checksum'
  throw damageAt(segments.find(place.segment)!, place, what)
}
