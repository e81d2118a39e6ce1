/** Reads the values that pointers stand for. Neighbours need only one read. */
import { type GoetheError, isGoetheError } from '@goethe/core'
import { crc32Of, mapped, noteCrc32 } from '@goethe/core/internal'
import { damageError, damagedAt, missing } from '../damage.js'
import { hasCode } from '../system/files.js'
import type { ValuePlace, Pointers } from '../format/pointer.js'
import { readNowMax } from './segment.js'
import type { Segments } from './segments.js'

/** Values this close to each other are read together. */
const gapBytesMax = 16 * 1024
const runBytesMax = 1024 * 1024

/** The property that tells why an empty value stands in place of the stored one. */
const damageKey = Symbol.for('@goethe/core/damage')

/** Reads in the thread pool at a time. Each may keep a file open. */
const readsMax = 16

interface Run {
  readonly segment: number
  readonly from: number
  to: number
  readonly members: number[]
}

export class ValueReader {
  readonly #segments: Segments
  readonly #pointers: Pointers
  readonly #onDamage: (error: GoetheError) => void

  constructor(segments: Segments, pointers: Pointers, onDamage: (error: GoetheError) => void) {
    this.#onDamage = onDamage
    this.#segments = segments
    this.#pointers = pointers
  }

  /** The place that a stored value points to; undefined if it is the value itself. */
  placeOf(stored: Uint8Array | undefined): ValuePlace | undefined {
    return stored && this.#pointers.decode(stored)
  }

  /** Replaces pointers by their values. A damaged value is empty, and `damageOf` tells the reason. */
  resolve<Stored extends Uint8Array | undefined>(stored: readonly Stored[]): Promise<Stored[]> {
    return this.#fill(
      [...stored],
      stored.map((value) => this.placeOf(value)),
    )
  }

  /** Like `resolve`, but in place. Returns undefined if that might keep the event loop waiting. */
  resolveNow(stored: (Uint8Array | undefined)[]): (Uint8Array | undefined)[] | undefined {
    const places = mapped(stored, (value) => this.placeOf(value))
    const total = places.reduce((sum, place) => sum + (place?.length ?? 0), 0)
    if (places.every((place) => place === undefined)) return stored
    if (total > readNowMax) return undefined
    for (const run of runsOf(places)) {
      const bytes = this.#segments.find(run.segment)?.readNow(run.from, run.to - run.from)
      if (bytes === undefined) return undefined
      for (const member of run.members) stored[member] = this.#valueIn(bytes, run, places[member]!)
    }
    return stored
  }

  /** Like `resolve`, for places. */
  read(places: readonly ValuePlace[]): Promise<Uint8Array[]> {
    return this.#fill<Uint8Array>([], places)
  }

  async #fill<Value>(
    values: Value[],
    places: readonly (ValuePlace | undefined)[],
  ): Promise<Value[]> {
    const take = (run: Run, bytes: Buffer | string): void => {
      for (const member of run.members)
        values[member] = this.#valueIn(bytes, run, places[member]!) as Value
    }
    const later: Run[] = []
    for (const run of runsOf(places)) {
      const bytes = this.#segments.find(run.segment)?.readNow(run.from, run.to - run.from)
      // The bytes are checked while the processor's cache has them.
      if (bytes === undefined) later.push(run)
      else take(run, bytes)
    }
    const readRun = async (run: Run): Promise<void> => {
      const bytes = await this.#bytesOf(run)
      if (typeof bytes !== 'string' || run.members.length === 1) return take(run, bytes)
      // An unreadable sector costs only its own value.
      for (const member of run.members)
        values[member] = (await this.read([places[member]!]))[0] as Value
    }
    for (let at = 0; at < later.length; at += readsMax)
      await Promise.all(later.slice(at, at + readsMax).map(readRun))
    return values
  }

  /** Resolves with the reason if the bytes are lost. */
  async #bytesOf({ segment: number, from, to }: Run): Promise<Buffer | string> {
    try {
      const segment = this.#segments.find(number)
      if (segment !== undefined) return await segment.read(from, to - from)
    } catch (error) {
      if (hasCode(error, 'EIO'))
        return damagedAt(this.#segments.pathOf(number), from, 'the disk cannot read it')
      if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    }
    return missing(this.#segments.pathOf(number))
  }

  #valueIn(bytes: Buffer | string, run: Run, place: ValuePlace): Uint8Array {
    if (typeof bytes === 'string') return this.#damaged(bytes)
    const begin = place.offset - run.from
    const value = bytes.subarray(begin, begin + place.length)
    if (value.length === place.length && crc32Of(value, 0, value.length) === place.checksum) {
      noteCrc32(value, place.checksum)
      return value
    }
    const what =
      value.length < place.length ? 'the file ends' : 'a value does not match its checksum'
    return this.#damaged(damagedAt(this.#segments.pathOf(place.segment), place.offset, what))
  }

  #damaged(reason: string): Uint8Array {
    this.#onDamage(damageError(reason))
    return Object.defineProperty(Buffer.alloc(0), damageKey, { value: reason })
  }
}

/** Why a value is empty instead of what was stored; undefined if it is intact. */
export function damageOf(value: Uint8Array | undefined): string | undefined {
  return value?.length === 0 ? (value as { [damageKey]?: string })[damageKey] : undefined
}

/** Throws GOETHE_CORRUPT for a damaged value. */
export function checkIntact(value: Uint8Array | undefined): void {
  const reason = damageOf(value)
  if (reason !== undefined) throw damageError(reason)
}

/** Groups the places that are read together. */
function runsOf(places: readonly (ValuePlace | undefined)[]): Run[] {
  const order: number[] = []
  for (let index = 0; index < places.length; index++)
    if (places[index] !== undefined) order.push(index)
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
