/**
 * Carries the notes of deleted topics in an export, so that a projection still notices a deletion after a restore.
 * They follow the fields of an empty commit frame with the id 0, which earlier versions ignore.
 */
import { type RecordReader, RecordWriter } from '../../../contract/format/record.js'
import { deletionNotesFrom, deletionOf, noteOf } from '../../store/deletion-notes.js'
import type { DatabaseSnapshot } from '../../store/database.js'
import type { Store, StoreOperation } from '../../store/store.js'

const notesPerFrame = 1000

/** Yields the content of each frame. An incremental export has only the deletions after its start. */
export async function* deletionFrames(
  store: Store,
  after: bigint,
  snapshot: DatabaseSnapshot | undefined,
): AsyncGenerator<RecordWriter, void, undefined> {
  let frame: RecordWriter | undefined
  let count = 0
  for await (const note of store.scan(deletionNotesFrom(store, after), { snapshot })) {
    const { topic, lastId, atId } = deletionOf(store, note)
    frame ??= new RecordWriter().id(0n).number(0)
    frame.text(topic).id(lastId).id(atId)
    if (++count % notesPerFrame !== 0) continue
    yield frame
    frame = undefined
  }
  if (frame !== undefined) yield frame
}

/** Reads the rest of such a frame. */
export function importedDeletions(store: Store, reader: RecordReader): StoreOperation[] {
  const notes: StoreOperation[] = []
  while (!reader.ended)
    notes.push(noteOf(store, { topic: reader.text(), lastId: reader.id(), atId: reader.id() }))
  return notes
}
