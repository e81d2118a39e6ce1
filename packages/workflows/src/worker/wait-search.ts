/**
 * Finds the records of the waits that some events may end. Most tags have few waits, so one read by the tags suffices.
 * For a tag that many runs wait on, it reads only the waits for the events' types. That is safe only if each wait
 * names its types in a tag, which those that release 0.6 has stored do not.
 */
import type { EventQueryItem, LogEvent } from '@goethe/core'
import type { Journal } from '../journal/journal.js'
import { anyType, awaitsTag, namesAwaitedTypes, waitTag } from '../journal/stored-form.js'
import { busyTagRecords, busyTagsMax, routedTagsMax } from '../tuning.js'
import { hasOnlyTypedWaits } from '../upkeep/sweep-timer.js'

export class WaitSearch {
  readonly #journal: Journal
  /** For some busy tags of the journal, an id up to which all their waits name their types. */
  readonly #typedUpTo = new Map<string, bigint>()

  constructor(journal: Journal) {
    this.#journal = journal
  }

  /** `tags` are some tags of the events. The records come in the order of the journal. */
  async recordsFor(tags: readonly string[], events: readonly LogEvent[]): Promise<LogEvent[]> {
    const waitTags = tags.map(waitTag)
    const match = waitTags.map((tag) => ({ tags: [tag] }))
    const limit = busyTagRecords + 2 * tags.length
    const few = await this.#journal.read({ match, limit }).toArray()
    if (few.length < limit) return few
    const byTypes = queryByTypes(tags, events)
    const canNarrow = byTypes.length <= 4 * routedTagsMax && (await this.#areTyped(waitTags))
    return this.#journal.read({ match: canNarrow ? byTypes : match }).toArray()
  }

  /** In a journal that release 0.6 may have written, a worker looks at each wait of a busy tag once. */
  async #areTyped(tags: readonly string[]): Promise<boolean> {
    if (await hasOnlyTypedWaits(this.#journal)) return true
    const groups = new Map<bigint, Set<string>>()
    for (const tag of tags) {
      const after = this.#typedUpTo.get(tag) ?? 0n
      groups.set(after, (groups.get(after) ?? new Set<string>()).add(tag))
    }
    for (const [after, group] of groups) {
      if (!(await this.#areTypedAfter(group, after))) return false
    }
    return true
  }

  async #areTypedAfter(tags: ReadonlySet<string>, after: bigint): Promise<boolean> {
    const match = [...tags].map((tag) => ({ types: ['Waiting'], tags: [tag] }))
    const counts = new Map<string, number>()
    for await (const wait of this.#journal.read({ match, from: { after } })) {
      if (!namesAwaitedTypes(wait)) return false
      for (const tag of wait.tags.filter((own) => tags.has(own))) {
        counts.set(tag, (counts.get(tag) ?? 0) + 1)
        if (counts.get(tag)! < busyTagRecords) continue
        if (this.#typedUpTo.size > busyTagsMax) this.#typedUpTo.clear()
        this.#typedUpTo.set(tag, wait.id)
      }
    }
    return true
  }
}

function queryByTypes(tags: readonly string[], events: readonly LogEvent[]): EventQueryItem[] {
  const typesByTag = new Map(tags.map((tag) => [tag, new Set([anyType])]))
  for (const event of events) {
    for (const tag of event.tags) typesByTag.get(tag)?.add(event.type ?? anyType)
  }
  return [...typesByTag].flatMap(([tag, types]) =>
    [...types].map((type) => ({ tags: [waitTag(tag), awaitsTag(type)] })),
  )
}
