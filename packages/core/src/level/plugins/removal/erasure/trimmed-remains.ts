/**
 * Erases what trims have left: deleted blocks in the files, and trimmed events in a block that stays. No
 * query finds these events any more, so a redaction erases all of them.
 *
 * It writes each topic's first block again without its trimmed events. Then it stores their ids as a pending *erasure*,
 * by which the store later removes the old bytes from its files. `unerased` remembers the trims since the last such
 * pass, until `forget` is called on what `take` has returned.
 */
import { isGoetheError } from '../../../../contract/errors.js'
import { decodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { deletesPerBatch } from '../../tuning.js'
import { type EventSpan, redactionNote } from '../../../store/erasure-records.js'
import type { Store } from '../../../store/store.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { reading } from '../../../store/stored-entry.js'
import type { TrimContext } from '../trim-context.js'
import { type RewriteStep, blockFrom, rewriteInSteps } from './rewrite-steps.js'

/** Tells exports of a redaction, even if it has found trimmed events only. */
const noEvents: EventSpan = { topic: '*', firstId: 0n, lastId: 0n }

/**
 * Goes through all topics, because any of them may have had dead letters, unless `only` names them or asks for those
 * with unerased trims. Rejects at the end with
 * GOETHE_CORRUPT if a topic is damaged that `isRequired`.
 */
export async function eraseTrimmedRemains(
  context: TrimContext,
  isRequired: (topic: string) => boolean,
  only?: Iterable<string> | 'unerased',
): Promise<void> {
  const { store, committer, erasures, unerased } = context
  const taken = only === undefined || only === 'unerased' ? unerased.take() : undefined
  // A wait for the erasures up to an id must include the trims before that id.
  const atId = taken?.sinceId
  const { topics } = store.keyspaces
  let damage: Error | undefined
  const spans: EventSpan[] = []
  const noteDamage = (topic: string, error: unknown): void => {
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    if (isRequired(topic)) damage ??= error
    spans.push({ topic, firstId: 0n, lastId: context.lastId() })
  }
  const erase = async (trimmed: readonly string[]): Promise<void> => {
    await rewriteInSteps(context, trimmed, async (step, topic) => {
      try {
        spans.push(await cutFirstBlock(context, step, topic))
      } catch (error) {
        noteDamage(topic, error)
      }
    })
    if (spans.length === 0) return
    await committer.change(async () => [
      ...erasures.operationsToErase(spans.splice(0), atId),
      redactionNote(store, context.lastId(), noEvents, new Uint8Array(0)),
    ])
  }
  const trimmed: string[] = []
  for await (const [key, value] of topicEntries(
    store,
    only === 'unerased' ? taken?.topics : only,
  )) {
    const topic = topics.text(key)
    try {
      const record = reading('topics', key, topic, () => decodeTopicRecord(value))
      if (record.trimmed.sequence > 0) trimmed.push(topic)
    } catch (error) {
      noteDamage(topic, error)
    }
    if (trimmed.length + spans.length >= deletesPerBatch) await erase(trimmed.splice(0))
  }
  await erase(trimmed)
  taken?.forget()
  if (damage !== undefined) throw damage
}

async function* topicEntries(
  store: Store,
  only: Iterable<string> | undefined,
): AsyncGenerator<StoreEntry> {
  const { topics } = store.keyspaces
  if (only === undefined) return yield* store.scan(topics.range())
  for (const topic of only) {
    const key = topics.key(topic)
    const value = await store.get(key)
    if (value !== undefined) yield [key, value]
  }
}

/** Returns where trimmed events were. That includes the first block: a trim may have written it again. */
async function cutFirstBlock(
  { store, states }: TrimContext,
  step: RewriteStep,
  topic: string,
): Promise<EventSpan> {
  const state = await states.load(topic)
  const { id } = state.trimmed
  const block = await blockFrom(store, state, id + 1n)
  if (block !== undefined && block.firstId <= id)
    step.add(block, block.slice(block.indexOf(id + 1n), block.count))
  return { topic, firstId: 0n, lastId: block?.lastId ?? id }
}
