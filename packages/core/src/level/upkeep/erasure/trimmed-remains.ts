/**
 * Erases what trims have left: deleted blocks in the files, and trimmed events in a block that stays. No
 * query finds these events any more, so a redaction erases all of them.
 */
import { isGoetheError } from '../../../contract/errors.js'
import { decodeTopicRecord } from '../../../contract/format/topic-record.js'
import { deletesPerBatch } from '../../tuning.js'
import { type EventSpan, redactionNote } from '../../store/erasure-records.js'
import { reading } from '../../store/stored-entry.js'
import type { TrimContext } from '../trim-context.js'
import { blockFrom, rewrite } from './redact-block.js'

/** Tells exports of a redaction, even if it has found trimmed events only. */
const noEvents: EventSpan = { topic: '*', firstId: 0n, lastId: 0n }

/**
 * Goes through all topics, because any of them may have had dead letters. Rejects at the end with
 * GOETHE_CORRUPT if a topic is damaged that `isRequired`.
 */
export async function eraseTrimmedRemains(
  context: TrimContext,
  isRequired: (topic: string) => boolean,
): Promise<void> {
  const { store, committer, erasures, rewrites } = context
  const { topics } = store.keyspaces
  const spans: EventSpan[] = []
  const oblige = (): Promise<void> =>
    committer.change(async () => [
      ...erasures.oblige(spans.splice(0)),
      redactionNote(store, context.lastId(), noEvents, new Uint8Array(0)),
    ])
  let damage: Error | undefined
  for await (const [key, value] of store.scan(topics.range())) {
    const topic = topics.text(key)
    try {
      if (reading('topics', key, topic, () => decodeTopicRecord(value)).trimmed.sequence === 0)
        continue
      spans.push(await rewrites.run(() => cutFirstBlock(context, topic)))
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
      if (isRequired(topic)) damage ??= error
      spans.push({ topic, firstId: 0n, lastId: context.lastId() })
    }
    if (spans.length === deletesPerBatch) await oblige()
  }
  if (spans.length > 0) await oblige()
  if (damage !== undefined) throw damage
}

/** Returns where trimmed events were. That includes the first block: a trim may have written it again. */
async function cutFirstBlock(context: TrimContext, topic: string): Promise<EventSpan> {
  const state = await context.states.load(topic)
  const { id } = state.trimmed
  const block = await blockFrom(context.store, state, id + 1n)
  if (block !== undefined && block.firstId <= id) {
    await rewrite(context, block, block.slice(block.indexOf(id + 1n), block.count))
  }
  return { topic, firstId: 0n, lastId: block?.lastId ?? id }
}
