/** Decodes stored entries and reports where a damaged entry is. */
import { Block } from '../../contract/format/block.js'
import { BlockError } from '../../contract/format/block-error.js'
import { damageError } from '../../contract/errors.js'
import type { BlockName } from '../format/commit-record.js'
import { trailingId } from './keyspace.js'
import { RecordError } from '../../contract/format/record.js'

/** Runs a decoder, and turns its errors into GOETHE_CORRUPT with the sublevel and the key of the entry. */
export function reading<T>(
  keyspace: string,
  key: Uint8Array,
  topic: string | undefined,
  decode: () => T,
): T {
  const result = decoded(decode)
  if (!(result instanceof Error)) return result
  const of = topic === undefined ? '' : ` of topic '${topic}'`
  throw damageError(
    `The ${keyspace} entry${of} with key ${key.toHex()} is corrupt: ${result.message}`,
    { cause: result, details: topic === undefined ? {} : { topic } },
  )
}

/** Returns what `decode` returns, or its error if the bytes are damaged. */
export function decoded<T>(decode: () => T): T | BlockError | RecordError {
  try {
    return decode()
  } catch (error) {
    if (error instanceof BlockError || error instanceof RecordError) return error
    throw error
  }
}

/** Returns the block of an entry, or why it cannot be read. */
export function blockAt(
  topic: string,
  key: Uint8Array,
  value: Uint8Array | undefined,
): Block | BlockError {
  if (value === undefined) return new BlockError('it is missing')
  return decoded(() => {
    const block = Block.decode(topic, value)
    if (block.lastId === trailingId(key)) return block
    throw new BlockError(`it ends with event ${block.lastId}, so this is not its key`)
  })
}

/**
 * Like `blockAt`, for a block that a commit names and that was read by its key. A merged block has the key of its last
 * small block. If a damaged table hides it, LevelDB returns that small block, whose checksum is right.
 */
export function namedBlock(
  { topic, merged }: BlockName,
  key: Uint8Array,
  value: Uint8Array | undefined,
): Block | BlockError {
  const block = blockAt(topic, key, value)
  if (merged === undefined || block instanceof Error || block.isMerged) return block
  return block.firstId > merged.firstId ? new BlockError('it lacks the events of its merge') : block
}
