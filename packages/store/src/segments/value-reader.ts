/** Reads the values that pointers stand for. Neighbours need only one read. */
import { type GoetheError, isGoetheError } from '@goethe/core'
import { crc32Of, noteCrc32 } from '@goethe/core/internal/format'
import { mapped } from '@goethe/core/internal/support'
import { damageError, damagedAt, missing } from '../damage.js'
import { hasCode } from '../system/files.js'
import type { ValueLocation, Pointers } from '../format/pointer.js'
import { readNowMax } from './segment.js'
import type { Segments } from './segments.js'

/** Values this close to each other are read together. */
const gapBytesMax = 16 * 1024
const rangeBytesMax = 1024 * 1024

/** The property that tells why an empty value stands in place of the stored one. */
const damageKey = Symbol.for('@goethe/core/damage')

/** Reads in the thread pool at a time. Each may keep a file open. */
const readsMax = 16

/** The bytes of a segment that one read fetches. `members` has the indexes of the locations within them. */
interface ByteRange {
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

  /** The location that a stored value points to; undefined if it is the value itself. */
  locationOf(stored: Uint8Array | undefined): ValueLocation | undefined {
    return stored && this.#pointers.decode(stored)
  }

  /** Replaces pointers by their values. A damaged value is empty, and `damageOf` tells the reason. */
  resolve<Stored extends Uint8Array | undefined>(stored: readonly Stored[]): Promise<Stored[]> {
    return this.#fill(
      [...stored],
      stored.map((value) => this.locationOf(value)),
    )
  }

  /** Like `resolve`, but in place. Returns undefined if that might keep the event loop waiting. */
  resolveNow(stored: (Uint8Array | undefined)[]): (Uint8Array | undefined)[] | undefined {
    const locations = mapped(stored, (value) => this.locationOf(value))
    const total = locations.reduce((sum, location) => sum + (location?.length ?? 0), 0)
    if (locations.every((location) => location === undefined)) return stored
    if (total > readNowMax) return undefined
    for (const range of rangesOf(locations)) {
      const bytes = this.#segments.find(range.segment)?.readNow(range.from, range.to - range.from)
      if (bytes === undefined) return undefined
      for (const member of range.members)
        stored[member] = this.#valueIn(bytes, range, locations[member]!)
    }
    return stored
  }

  /** Like `resolve`, for locations. */
  read(locations: readonly ValueLocation[]): Promise<Uint8Array[]> {
    return this.#fill<Uint8Array>([], locations)
  }

  async #fill<Value>(
    values: Value[],
    locations: readonly (ValueLocation | undefined)[],
  ): Promise<Value[]> {
    const take = (range: ByteRange, bytes: Buffer | string): void => {
      for (const member of range.members)
        values[member] = this.#valueIn(bytes, range, locations[member]!) as Value
    }
    const later: ByteRange[] = []
    for (const range of rangesOf(locations)) {
      const bytes = this.#segments.find(range.segment)?.readNow(range.from, range.to - range.from)
      // The bytes are checked while the processor's cache has them.
      if (bytes === undefined) later.push(range)
      else take(range, bytes)
    }
    const readRange = async (range: ByteRange): Promise<void> => {
      const bytes = await this.#bytesOf(range)
      if (typeof bytes !== 'string' || range.members.length === 1) return take(range, bytes)
      // An unreadable sector costs only its own value.
      for (const member of range.members)
        values[member] = (await this.read([locations[member]!]))[0] as Value
    }
    for (let at = 0; at < later.length; at += readsMax)
      await Promise.all(later.slice(at, at + readsMax).map(readRange))
    return values
  }

  /** Resolves with the reason if the bytes are lost. */
  async #bytesOf({ segment: number, from, to }: ByteRange): Promise<Buffer | string> {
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

  #valueIn(bytes: Buffer | string, range: ByteRange, location: ValueLocation): Uint8Array {
    if (typeof bytes === 'string') return this.#damaged(bytes)
    const begin = location.offset - range.from
    const value = bytes.subarray(begin, begin + location.length)
    if (value.length === location.length && crc32Of(value, 0, value.length) === location.checksum) {
      noteCrc32(value, location.checksum)
      return value
    }
    const what =
      value.length < location.length ? 'the file ends' : 'a value does not match its checksum'
    return this.#damaged(damagedAt(this.#segments.pathOf(location.segment), location.offset, what))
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

/** Groups the locations that are read together. */
function rangesOf(locations: readonly (ValueLocation | undefined)[]): ByteRange[] {
  const order: number[] = []
  for (let index = 0; index < locations.length; index++)
    if (locations[index] !== undefined) order.push(index)
  if (order.length > 1) {
    order.sort((one, other) => {
      const [first, second] = [locations[one]!, locations[other]!]
      return first.segment - second.segment || first.offset - second.offset
    })
  }
  const ranges: ByteRange[] = []
  for (const index of order) {
    const { segment, offset, length } = locations[index]!
    const range = ranges.at(-1)
    const isNear =
      range?.segment === segment &&
      offset - range.to <= gapBytesMax &&
      offset + length - range.from <= rangeBytesMax
    if (isNear) {
      range.to = Math.max(range.to, offset + length)
      range.members.push(index)
    } else ranges.push({ segment, from: offset, to: offset + length, members: [index] })
  }
  return ranges
}
