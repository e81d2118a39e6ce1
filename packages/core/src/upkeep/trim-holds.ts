/** Finds the events that a trim must keep, because a consumer has yet to handle them. */
import type { LogEvent } from '../api/log-event.js'
import type { CheckedConflict } from '../append/append-part.js'
import { allTopics, topicsOfCursor } from '../arguments/cursor-topics.js'
import { anyOf, queryOfText } from '../arguments/event-match.js'
import { selects } from '../arguments/position.js'
import { replayConsumer } from '../consumer/replay-dead-letters.js'
import { isGoetheError } from '../errors.js'
import { decodeCursor } from '../format/cursor-entry.js'
import type { CursorRecord } from '../format/cursor-record.js'
import { findSequence, idOf } from '../read/time-index.js'
import type { TopicStates } from '../state/topic-state.js'
import { within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { decoded, reading } from '../store/stored-entry.js'

export interface HoldContext {
  store: Store
  states: TopicStates
  intervalNs: bigint
  firstMatch(search: CheckedConflict): Promise<LogEvent | undefined>
}

/** A consumer needs the events after this id. */
interface Hold {
  readonly consumer: string
  readonly id: bigint
}

/** The hold that keeps the most events of a topic. */
export async function firstHold(context: HoldContext, topic: string): Promise<Hold | undefined> {
  const { store } = context
  const { cursors } = store.keyspaces
  let first = await firstReplayHold(context, topic)
  // All cursors over several topics have keys with the same prefix.
  for (const prefix of [cursors.topicPrefix(topic), cursors.topicPrefix(allTopics)]) {
    for await (const [key, value] of store.scan(within(prefix))) {
      const { topic: of, name } = cursors.names(key)
      if (!selects(topicsOfCursor(of), topic)) continue
      const record = reading('cursors', key, topic, () => decodeCursor(of, value))
      if (!record.hold) continue
      const id = await unlessDamaged(lastUnwanted(context, topic, record), record.id)
      if (first === undefined || id < first.id) first = { consumer: name, id }
    }
  }
  return first
}

/** The hold of the first dead letter that went back to its consumer and is not handled. */
export async function firstReplayHold(
  { store, states, intervalNs }: HoldContext,
  topic: string,
): Promise<Hold | undefined> {
  const { cursors } = store.keyspaces
  // Any cursor may have dead letters of this topic, but only after a replay.
  if ((await store.get(cursors.nameKey(topic, replayConsumer))) === undefined) return undefined
  const state = await states.load(topic)
  let first: Hold | undefined
  for await (const [key, value] of store.scan(cursors.range())) {
    const { topic: of, name } = cursors.names(key)
    const record = decoded(() => decodeCursor(of, value))
    if (record instanceof Error) continue
    const { firstId = 0n, ahead } = record.replays?.find((replays) => replays.topic === topic) ?? {}
    const spans = ahead?.spans ?? []
    const open = spans.findIndex(
      ({ to, attempts }) => attempts !== undefined && to > state.trimmed.sequence,
    )
    if (open < 0) continue
    const found = findSequence(store, state, intervalNs, Number(spans[open - 1]?.to ?? 0n) + 1)
    const spanId = await unlessDamaged(found.then(idOf), firstId)
    const id = (spanId > firstId ? spanId : firstId) - 1n
    if (first === undefined || id < first.id) first = { consumer: name, id }
  }
  return first
}

/** The last id before the next event of the topic that the readers of a cursor want. */
async function lastUnwanted(
  { states, firstMatch }: HoldContext,
  topic: string,
  { id, queries }: CursorRecord,
): Promise<bigint> {
  const query = queries && anyOf(queries.map(({ text }) => queryOfText(text)))
  const { lastId } = await states.load(topic)
  if (query === undefined || lastId <= id) return id
  const next = await firstMatch({ selector: { type: 'topic', topic }, query, after: id })
  return next === undefined ? lastId : next.id - 1n
}

/** Damage must not prevent the trim that removes it. */
async function unlessDamaged(exactId: Promise<bigint>, safeId: bigint): Promise<bigint> {
  try {
    return await exactId
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_CORRUPT')) return safeId
    throw error
  }
}
