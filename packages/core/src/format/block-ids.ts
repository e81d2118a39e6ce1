/**
 * The ids of a few blocks as keys have them, in words of 4 bytes. An array of more than 64 bytes would lie outside
 * V8's heap, where memory is slow to get and to free.
 */
import { int32LittleEndian, putUint32LittleEndian, putUint64BigEndian } from './fixed-integers.js'
import { type RecordReader, type RecordWriter, idBytes } from './record.js'

export type BlockIds = readonly number[]

const wordBytes = 4
const scratch = new Uint8Array(idBytes)

export function withBlockIds(earlier: BlockIds | undefined, ...ids: bigint[]): BlockIds {
  const words = earlier?.slice() ?? []
  for (const id of ids) {
    putUint64BigEndian(scratch, 0, id)
    words.push(int32LittleEndian(scratch, 0), int32LittleEndian(scratch, wordBytes))
  }
  return words
}

/** The key of each block. */
export function keysOfBlockIds(prefix: Uint8Array, ids: BlockIds): Uint8Array[] {
  const keys: Uint8Array[] = []
  for (let at = 1; at < ids.length; at += 2) {
    const key = new Uint8Array(prefix.length + idBytes)
    key.set(prefix)
    putUint32LittleEndian(key, prefix.length, ids[at - 1]!)
    putUint32LittleEndian(key, prefix.length + wordBytes, ids[at]!)
    keys.push(key)
  }
  return keys
}

export function writeBlockIds(writer: RecordWriter, ids: BlockIds): void {
  writer.number(wordBytes * ids.length)
  for (const word of ids) writer.word(word)
}

export function readBlockIds(reader: RecordReader): BlockIds {
  const words: number[] = []
  for (let left = reader.number(); left > 0; left -= wordBytes) words.push(reader.word())
  return words
}
