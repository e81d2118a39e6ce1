/**
 * Takes redactions into a log that was restored from an earlier export. An incremental export repeats the
 * blocks that were redacted since, and an import compares them with its own.
 */
import type { Block } from '../../../../contract/format/block.js'
import { partsOf } from '../../../../contract/format/block-parts.js'
import { BlockRange } from '../../../../contract/format/block-range.js'
import { isRedacted, redactedEvent } from '../../../../contract/format/redaction-mark.js'
import { decodeBlock } from '../../../read/topic-scan.js'
import type { DatabaseSnapshot } from '../../../store/database.js'
import { readRedactionNote } from '../../../store/erasure-records.js'
import { appendId, within } from '../../../store/keyspace.js'
import type { Store } from '../../../store/store.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import type { TrimContext } from '../trim-context.js'
import { redactStored } from './redact-block.js'

/**
 * A redaction stores a *note* for each block that it rewrites. This returns the redacted events of such a note that an
 * export up to `afterId` may still have with their content. It returns undefined if the redaction is older than that
 * export.
 */
export async function redactedSince(
  store: Store,
  note: StoreEntry,
  afterId: bigint,
  trimmedIds: ReadonlyMap<string, bigint>,
  snapshot: DatabaseSnapshot | undefined,
): Promise<Block[] | undefined> {
  if (afterId === 0n) return []
  const { topic, atId, firstId, lastId } = readRedactionNote(store, note)
  if (atId < afterId) return undefined
  if (firstId > afterId) return []
  const prefix = store.keyspaces.events.topicPrefix(topic)
  const found = await store.first(
    { ...within(prefix), gte: appendId(prefix, lastId) },
    { snapshot },
  )
  if (found === undefined) return []
  const block = decodeBlock(topic, ...found)
  const trimmedId = trimmedIds.get(topic) ?? 0n
  const picked = block
    .events()
    .flatMap(({ id, attributes }, index) =>
      id > trimmedId && id >= firstId && id <= lastId && id <= afterId && isRedacted(attributes)
        ? index
        : [],
    )
  return picked.length === 0 ? [] : partsOf(new BlockRange(block, 0, block.count, picked))
}

/** Redacts the events up to an id that are redacted in these blocks of an export. It restores no tag. */
export async function importRedactions(
  context: TrimContext,
  blocks: readonly Block[],
  throughId: bigint,
): Promise<void> {
  const redacted = blocks
    .flatMap((block) => block.events())
    .filter(
      ({ id, payload, attributes }) =>
        id <= throughId && payload.length === 0 && isRedacted(attributes),
    )
  const byId = new Map(redacted.map(({ id, attributes }) => [id, attributes!]))
  await redactStored(context, redacted, (event) => {
    const { tags, metadata } = byId.get(event.id)!
    const mark = metadata!['redacted'] as { lost?: true }
    // This log has a good copy of what the exported one has lost.
    if (mark.lost === true) return undefined
    const kept = event.tags.filter((tag) => tags.includes(tag))
    return redactedEvent(event, JSON.stringify({ redacted: mark }), kept)
  })
}
