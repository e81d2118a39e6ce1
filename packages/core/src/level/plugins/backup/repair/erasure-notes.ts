/**
 * What a repair does with the *notes* in the `meta` sublevel. A redaction writes a note with the hash of each block
 * that it rewrites, and other notes say which topics have dead letters. The notes of the damaged store (`remains`) can
 * prove that a block is from before a redaction. Those of the new log (`target`) are derived from its blocks.
 */
import type { Block } from '../../../../contract/format/block.js'
import { RecordReader } from '../../../../contract/format/record.js'
import { mayHaveRedactions } from '../../../../contract/format/redaction-mark.js'
import {
  letterNotes,
  readRedactionNote,
  redactionNote,
  redactionsPrefix,
} from '../../../store/erasure-records.js'
import { appendId, compareBytes, within } from '../../../store/keyspace.js'
import type { Rebuild } from './rebuild.js'
import { decodeRemnant, exists } from './remains.js'

/** True for entries that are not copied. The new files have nothing to erase, and the notes follow from blocks. */
export function isErasureEntry(name: string): boolean {
  // The note for '*' is about no block.
  return /^(erasure:|letters:|redacted:(?!\*:))/.test(name)
}

/** True if the note of a redaction names the events of this block, but another content. */
export async function isBeforeRedaction(
  { remains, target: { store } }: Rebuild,
  block: Block,
  trimmedId: bigint,
): Promise<boolean> {
  const prefix = redactionsPrefix(store, block.topic)
  for await (const remnant of remains.scan({
    ...within(prefix),
    gte: appendId(prefix, block.lastId),
  })) {
    if (!exists(remnant)) continue
    const value = await decodeRemnant(remnant, (bytes) =>
      new RecordReader(bytes).ended ? undefined : bytes,
    )
    if (value === undefined) return false
    const note = readRedactionNote(store, [remnant.key, value])
    if (note.firstId > block.firstId) return false
    const expected = redactionNote(store, note.atId, note, block.bytes) as { value: Uint8Array }
    const isCut =
      note.lastId === block.lastId && note.firstId <= trimmedId && trimmedId < block.firstId
    return compareBytes(expected.value, value) !== 0 && !(isCut && mayHaveRedactions(block))
  }
  return false
}

/**
 * Call it when all other notes are written. A redaction whose events are gone has no block that gives it a note. The
 * note for '*' then lets the next backup tell a standby to erase its trimmed events.
 */
export async function replaceDroppedNotes(
  { remains, target }: Rebuild,
  atId: bigint,
): Promise<void> {
  const { store } = target
  await target.flush()
  for await (const remnant of remains.scan(within(redactionsPrefix(store)))) {
    if (!exists(remnant) || (await store.get(remnant.key)) !== undefined) continue
    const noEvents = { topic: '*', firstId: 0n, lastId: 0n }
    return target.add([redactionNote(store, atId, noEvents, new Uint8Array(0))])
  }
}

/** Lets later redactions find the dead letters in a block, and later backups its redactions. */
export async function writeErasureNotes(
  { target }: Rebuild,
  block: Block,
  atId: bigint,
): Promise<void> {
  if (block.attributes?.hasMetadata !== true) return
  await target.add(letterNotes(target.store, block.topic, block.attributes.events()))
  if (mayHaveRedactions(block))
    await target.add([redactionNote(target.store, atId, block, block.bytes)])
}
