/** Finds the events whose content an erasure must replace. */
import { LogEvent } from '@goethe/core/internal/api'
import { type Redactor, storedAttributes } from '@goethe/core/internal/format'
import type { Database } from '../database/database.js'
import type { Id, Search } from '../operations/fields.js'
import type { ErasureTask, RedactedEvent } from '../operations/removals.js'

/** The events to look at, and what becomes of each. */
export interface Walk {
  readonly source:
    | { readonly search: Search; readonly topics: ErasureTask['topics'] }
    | {
        readonly search: Search
        readonly topics: ErasureTask['topics']
        readonly periodAfter: Id
        readonly periodThrough: Id
      }
    | { readonly origin: string }
  readonly redact: Redactor
}

export interface ErasurePage {
  readonly events: RedactedEvent[]
  readonly afterId: string
  /** True if the page reaches the end of the log. */
  readonly isLast: boolean
}

export async function erasurePage(
  database: Database,
  { source, redact }: Walk,
  afterId: string,
): Promise<ErasurePage> {
  const page = await database.ask('erasure_page', { afterId, ...source })
  const events = page.events.flatMap(
    ([id, sequence, topic, type, tags, metadata, hash]): RedactedEvent[] => {
      const stored = storedAttributes(type ?? undefined, tags, metadata ?? undefined)
      // The payload stays in the database, because no rule depends on it.
      const left = redact(
        new LogEvent(BigInt(id), sequence, topic, new Uint8Array(0), stored),
      )?.attributes
      return left === undefined ? [] : [[id, hash, left.storedTags.join('\t'), left.metadataJson]]
    },
  )
  return { ...page, events }
}
