/**
 * The log stores a *note* for each topic that has dead letters of another, so that a deletion finds them. Earlier
 * versions wrote no notes, so this file searches a log that one of them has created, once.
 */
import { Block } from '../../../../contract/format/block.js'
import { idBytes } from '../../../../contract/format/record.js'
import { letterNotes } from '../../../store/erasure-records.js'
import { lettersNotedOperation } from '../../../store/meta.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import { decoded } from '../../../store/stored-entry.js'
import { textOfBytes } from '../../../../contract/text/utf8.js'

export async function hasLetterNotes(store: Store): Promise<boolean> {
  return (await store.get(store.keyspaces.meta.key('letters'))) !== undefined
}

/** The notes to write. Undefined if the log has them already. */
export async function earlierLetterNotes(store: Store): Promise<StoreOperation[] | undefined> {
  if (await hasLetterNotes(store)) return undefined
  const { events } = store.keyspaces
  const notes = new Map<string, StoreOperation>()
  for await (const [key, value] of store.scan(events.range())) {
    const topic = textOfBytes(key, events.prefix.length, key.length - idBytes - 1)
    const found = decoded(() => {
      const { attributes } = Block.decode(topic, value)
      return attributes?.hasMetadata === true ? letterNotes(store, topic, attributes.events()) : []
    })
    // Damage elsewhere must not prevent a deletion.
    if (found instanceof Error) continue
    for (const note of found) notes.set((note.key as Uint8Array).toHex(), note)
  }
  return [...notes.values(), lettersNotedOperation(store)]
}
