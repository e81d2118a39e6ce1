/**
 * Finds the stopped runs that have undos left (`isOwing`), without a look at any run's end. Such a run has a "note": an
 * event of the type `Retried` that is only a marker. Every way out of that state appends a real `Retried`. The search
 * has no bound, because many later retries must not hide such a run.
 */
import type { BasicLogApi } from '@goethe/core'
import type { Journal } from '../journal/journal.js'
import { entryOf, isNote, runIdOf, withQuiet } from '../journal/stored-form.js'
import { retriesPerRead } from '../tuning.js'

/** The position of each note that no retry has followed, by the id of its run. The oldest comes first. */
export type OwingNotes = ReadonlyMap<string, bigint>

interface Search {
  readonly notes: OwingNotes
  /** The id of the last event that it has read. */
  readonly lastId: bigint
}

/** Metrics and the console ask every few seconds, so each search of a journal continues the one before it. */
const searchesByLog = new WeakMap<BasicLogApi, Map<string, Search>>()

const match = { types: withQuiet(['Retried']) }

/** The caller must load the runs, because a trim or a redaction may have removed a note since an earlier search. */
export async function owingNotes(journal: Journal): Promise<OwingNotes> {
  const { log, topic } = journal
  const searches = searchesByLog.getOrInsertComputed(log, () => new Map())
  let search = searches.get(topic)
  for (;;) {
    const page = await journal
      .read({ match, from: search?.lastId, limit: retriesPerRead })
      .toArray()
    if (search !== undefined && page[0]?.id !== search.lastId) {
      // A sweep or a restore has removed that event. A restore may also have taken retries back.
      searches.delete(topic)
      search = undefined
      continue
    }
    const notes = new Map(search?.notes)
    if (page.length === 0) return notes
    for (const event of page) {
      const id = runIdOf(event)
      if (id === undefined) continue
      notes.delete(id)
      if (isNote(entryOf(event))) notes.set(id, event.id)
    }
    search = { notes, lastId: page.at(-1)!.id }
    searches.set(topic, search)
    if (page.length < retriesPerRead) return notes
  }
}
