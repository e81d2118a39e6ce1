/** What is left of a damaged store, as a repair sees it. */
import { Block } from '../../../../contract/format/block.js'
import { BlockError } from '../../../../contract/format/block-error.js'
import { RecordError, RecordReader } from '../../../../contract/format/record.js'
import type { KeyRange } from '../../../store/keyspace.js'

/** The last known version of a key. */
export interface Remnant {
  readonly key: Uint8Array
  /** An `outdated` key exists, but only an earlier value of it is left. */
  readonly state: 'stored' | 'outdated' | 'deleted' | 'absent'
  /** True if a damaged file may have had a later version, or a deletion. */
  readonly isDoubtful: boolean
  /** True if the store has lost the key without notice, so that the log may have gone on without it. */
  readonly isForgotten: boolean
  /** The last value of a key that is gone without a trace of its deletion, and so may be forgotten. */
  readonly vanished?: Remnant
  /** Resolves with undefined if there is no intact value. */
  read(): Promise<Uint8Array | undefined>
  /** The length and the CRC-32 of the value, if the store keeps them apart from it. */
  readonly proof: { readonly length: number; readonly checksum: number } | undefined
  /** Yields the last values that the key has had. They may be damaged, or have removed data. */
  copies(): AsyncIterable<Uint8Array>
}

export interface Remains {
  get(key: Uint8Array): Promise<Remnant>
  /** Yields the keys of a range in their order, also deleted ones. */
  scan(range: KeyRange & { reverse?: boolean; limit?: number }): AsyncIterable<Remnant>
  /** Moves a value from a damaged key to the right one, unless that has a later version. */
  move(from: Uint8Array, to: Uint8Array): Promise<void>
  /** Gives keys the values that are known to be their last ones. */
  restore(entries: readonly (readonly [key: Uint8Array, value: Uint8Array])[]): Promise<void>
}

export function exists({ state }: Remnant): boolean {
  return state === 'stored' || state === 'outdated'
}

/** Decodes a value. Resolves with undefined if it is missing or damaged. */
export async function decodeRemnant<Value>(
  remnant: Remnant,
  decode: (bytes: Uint8Array) => Value,
): Promise<Value | undefined> {
  const bytes = await remnant.read()
  try {
    return bytes && decode(bytes)
  } catch (error) {
    if (error instanceof BlockError || error instanceof RecordError) return undefined
    throw error
  }
}

export async function lastIn(remains: Remains, range: KeyRange): Promise<Remnant | undefined> {
  for await (const remnant of remains.scan({ ...range, reverse: true, limit: 1 })) return remnant
  return undefined
}

/** True if a value is an intact block or record. */
export async function isLogEntry(remnant: Remnant): Promise<boolean> {
  if (await decodeRemnant(remnant, (bytes) => !new RecordReader(bytes).ended)) return true
  return (await decodeRemnant(remnant, (bytes) => Block.decode('', bytes))) !== undefined
}
