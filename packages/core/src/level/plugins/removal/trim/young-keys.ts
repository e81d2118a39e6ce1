/** An idempotency key lasts as long as its event, so retention stops before an event whose key is young. */
import { isKeyTag } from '../../../../contract/format/key-tags.js'
import { within } from '../../../store/keyspace.js'
import { blockAt } from '../../../store/stored-entry.js'
import type { TrimContext } from '../trim-context.js'

/** The id of a topic's first event with a key that lies after `afterId` and up to `throughId`. */
export async function firstKeyId(
  { store, states, format }: TrimContext,
  topic: string,
  afterId: bigint,
  throughId: bigint,
): Promise<bigint | undefined> {
  if (!format.has('idempotency')) return undefined
  const state = await states.load(topic)
  const fromId = (afterId > state.trimmed.id ? afterId : state.trimmed.id) + 1n
  if (fromId > throughId) return undefined
  const range = { ...within(state.eventsPrefix), gte: state.eventKey(fromId) }
  for await (const [key, value] of store.scan(range)) {
    const block = blockAt(topic, key, value)
    if (block instanceof Error) continue
    for (const { id, attributes } of block.hasAttributes ? block.events() : []) {
      if (id > throughId) return undefined
      if (id >= fromId && attributes?.storedTags.some(isKeyTag)) return id
    }
    if (block.lastId >= throughId) break
  }
  return undefined
}
