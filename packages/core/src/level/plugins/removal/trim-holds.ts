/**
 * Finds the events that a trim must keep, because a consumer has yet to handle them.
 *
 * A cursor stores only hashes of the tags in its queries. So a search uses the `wider` query without tags, and compares
 * the hashes of each event that it finds. The cursor `replayConsumer` of a dead-letter topic has the *notes* of which
 * letters went back to their consumers.
 */
import type { ReadTopics } from '../../../contract/api/read-api.js'
import {
  allTopics,
  checkCursorTopics,
  topicsOfCursor,
} from '../../../contract/arguments/cursor-topics.js'
import { replayConsumer } from '../../../contract/arguments/dead-letter-options.js'
import { anyOf } from '../../../contract/arguments/event-match.js'
import type { CheckedQuery } from '../../../contract/arguments/event-query.js'
import { selects } from '../../../contract/arguments/position.js'
import { HashedQuery, hashedLabels } from '../../../contract/cursor/hashed-query.js'
import { hasUndecidedHold } from '../../cursor/held-queries.js'
import { hasCeded } from '../../cursor/ceded-topics.js'
import type { SameNameCursor } from '../../cursor/same-name-cursors.js'
import { areReleased } from '../../cursor/letter-notes.js'
import { isGoetheError } from '../../../contract/errors.js'
import { decodeCursor } from '../../../contract/format/cursor-entry.js'
import { isOwnTopic } from '../../../contract/format/own-records.js'
import type { Reader } from '../../../contract/read/reader.js'
import { findSequence, idOf } from '../../read/time-index.js'
import type { TopicStates } from '../../state/topic-state.js'
import { loadCursor } from '../../store/cursor-entries.js'
import { within } from '../../store/keyspace.js'
import type { SharedScans } from '../../store/shared-scans.js'
import type { Store } from '../../store/store.js'
import { decoded, reading } from '../../store/stored-entry.js'

export interface HoldContext {
  store: Store
  scans: SharedScans
  states: TopicStates
  intervalNs: bigint
  /** Reads the matching events after an id. It rejects at the first damage, because a cursor may want the damaged events. */
  readUpToDamage(topic: string, match: CheckedQuery | undefined, afterId: bigint): Reader
}

/** A consumer needs the events after this id. */
interface Hold {
  readonly consumer: string
  readonly id: bigint
}

/** A consumer needs only those of these events that match. */
interface QueryHold extends Hold {
  readonly query: HashedQuery
}

/**
 * The hold that keeps the most events of a topic. It is exact up to `throughId`. Bounded holds keep only the events after
 * `boundId`, and none without it. They do not apply to a server's own records, which no consumer gets.
 * With `sparesUndecided`, a consumer whose hold nobody has set or released counts as one with `hold: true`.
 */
export async function firstHold(
  context: HoldContext,
  topic: string,
  throughId: bigint,
  boundId?: bigint,
  sparesUndecided = false,
): Promise<Hold | undefined> {
  const countsBounded = boundId !== undefined && boundId < throughId && !isOwnTopic(topic)
  return await firstNeed(context, topic, throughId, (record) => {
    const isBounded = countsBounded && record.boundedHold === true
    const isSpared = sparesUndecided && hasUndecidedHold(record) && !isOwnTopic(topic)
    if (!record.hold && !isBounded && !isSpared) return undefined
    return isBounded && boundId > record.id ? boundId : record.id
  })
}

/** As `firstHold`, if each cursor and consumer had a hold. */
export function firstUnpassed(
  context: HoldContext,
  topic: string,
  throughId: bigint,
): Promise<Hold | undefined> {
  return firstNeed(context, topic, throughId, ({ id }) => id)
}

/** `neededAfter` returns the id after which a cursor keeps events, or undefined if it keeps none. */
async function firstNeed(
  context: HoldContext,
  topic: string,
  throughId: bigint,
  neededAfter: (record: ReturnType<typeof decodeCursor>) => bigint | undefined,
): Promise<Hold | undefined> {
  let first = await firstReplayHold(context, topic)
  const withQueries: QueryHold[] = []
  for await (const { topics, consumer, key, value } of cursorsOf(context, topic)) {
    const record = reading('cursors', key, topic, () => decodeCursor(topics, value))
    const id = neededAfter(record)
    if (id === undefined) continue
    const hold = { consumer, id }
    const queries = record.queries?.map(({ text }) => new HashedQuery(text))
    if (queries === undefined) first = earlier(first, hold)
    else withQueries.push(...queries.map((query) => ({ ...hold, query })))
  }
  if (withQueries.length === 0) return first
  const endId = first !== undefined && first.id < throughId ? first.id : throughId
  return earlier(first, await firstWanted(context, topic, withQueries, endId))
}

/** A consumer that holds an event of a topic, or whose hold without bounds the deletion of the topic would remove. */
export async function holderOf(
  context: HoldContext,
  topic: string,
  boundId: bigint,
): Promise<string | undefined> {
  for await (const { topics, consumer, key, value } of cursorsOf(context, topic)) {
    if (topics !== topic) continue
    if (reading('cursors', key, topic, () => decodeCursor(topics, value)).hold) return consumer
  }
  const { lastId, lastSequence, trimmed } = await context.states.load(topic)
  if (trimmed.sequence === lastSequence) return undefined
  const hold = await firstHold(context, topic, lastId, boundId)
  return hold !== undefined && hold.id < lastId ? hold.consumer : undefined
}

interface CursorEntry {
  readonly topics: string
  readonly selection: ReadTopics
  readonly consumer: string
  readonly key: Uint8Array
  readonly value: Uint8Array
}

/**
 * The entries of the cursors that read a topic, alone or with others, and have not *ceded* it. A cursor cedes a topic
 * when another one with the same consumer name inherits its progress there.
 */
export async function* cursorsOf(
  { store, scans }: HoldContext,
  topic: string,
): AsyncGenerator<CursorEntry> {
  const readsTopic = ({ selection }: CursorEntry): boolean => selects(selection, topic)
  // Only these can have ceded a topic. The trims of a run of retention would each read all of them.
  const several = (await scans.together(cursorsOverSeveral)).filter(readsTopic)
  const byConsumer = Map.groupBy(several, ({ consumer }) => consumer)
  for await (const entry of entriesOf(store, scans, topic)) {
    if (!readsTopic(entry)) continue
    byConsumer.get(entry.consumer)?.push(entry)
    yield entry
  }
  for (const entry of several) {
    const others = byConsumer.get(entry.consumer)!.filter((other) => other !== entry)
    if (!others.some((successor) => hasEntryCeded(entry, successor))) yield entry
  }
}

/** All cursors over several topics have keys with the same prefix. */
async function cursorsOverSeveral(store: Store, scans: SharedScans): Promise<CursorEntry[]> {
  const several: CursorEntry[] = []
  for await (const entry of entriesOf(store, scans, allTopics)) several.push(entry)
  return several
}

async function* entriesOf(
  store: Store,
  scans: SharedScans,
  name: string,
): AsyncGenerator<CursorEntry> {
  const { cursors } = store.keyspaces
  for await (const [key, value] of scans.entries(within(cursors.topicPrefix(name)))) {
    const { topic: topics, name: consumer } = cursors.names(key)
    yield { topics, selection: topicsOfCursor(topics), consumer, key, value }
  }
}

/** False if either is damaged. */
function hasEntryCeded(source: CursorEntry, successor: CursorEntry): boolean {
  const cursorOf = ({ topics, value }: CursorEntry): SameNameCursor => ({
    topics: checkCursorTopics(topics),
    record: decodeCursor(topics, value),
  })
  return decoded(() => hasCeded(cursorOf(source), cursorOf(successor))) === true
}

/** Whether a topic still has an event up to an id. The ids of a topic have gaps, so a hold before that id may keep none. */
export async function hasEventThrough(
  { store, states, intervalNs }: HoldContext,
  topic: string,
  throughId: bigint,
): Promise<boolean> {
  const state = await states.load(topic)
  if (state.trimmed.sequence === state.lastSequence) return false
  const first = findSequence(store, state, intervalNs, state.trimmed.sequence + 1)
  return (await unlessDamaged(first.then(idOf), throughId)) <= throughId
}

function earlier(one: Hold | undefined, other: Hold): Hold {
  return one !== undefined && one.id <= other.id ? one : other
}

/** The hold of the first dead letter that went back to its consumer and is not handled. */
export async function firstReplayHold(
  { store, states, intervalNs }: HoldContext,
  topic: string,
): Promise<Hold | undefined> {
  const { cursors } = store.keyspaces
  // Any cursor may have dead letters of this topic, but only after a replay.
  const bytes = await store.get(cursors.nameKey(topic, replayConsumer))
  if (bytes === undefined) return undefined
  const notes = decoded(() => decodeCursor(topic, bytes))
  // The notes are released once somebody has deleted their cursor. They hold no trim until the next replay.
  if (!(notes instanceof Error) && areReleased(replayConsumer, notes)) return undefined
  const state = await states.load(topic)
  const isOfTopic = (replays: { topic: string }): boolean => replays.topic === topic
  let first: Hold | undefined
  for await (const [key, value] of store.scan(cursors.range())) {
    const { topic: of, name } = cursors.names(key)
    const head = decoded(() => decodeCursor(of, value))
    if (head instanceof Error || !head.replays?.some(isOfTopic)) continue
    const cursor = await loadCursor(store, key, value)
    if (cursor === undefined || cursor instanceof Error) continue
    const { firstId = 0n, ahead } = cursor.record.replays?.find(isOfTopic) ?? {}
    const spans = ahead?.spans ?? []
    // The spans are consecutive ranges of the letters' sequences. One with `attempts` is not settled.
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

/** The hold before the first event that one of the queries wants. One read serves all, and ends at `endId`. */
async function firstWanted(
  { states, readUpToDamage }: HoldContext,
  topic: string,
  holds: readonly QueryHold[],
  endId: bigint,
): Promise<Hold> {
  const oldest = holds.reduce<Hold>(earlier, holds[0]!)
  const { lastId } = await states.load(topic)
  if (oldest.id >= lastId || oldest.id >= endId) return oldest
  const search = async (): Promise<Hold> => {
    const match = anyOf(holds.map(({ query }) => query.wider))
    for await (const event of readUpToDamage(topic, match, oldest.id)) {
      const labels = hashedLabels(event)
      const hold =
        event.id > endId
          ? oldest
          : holds.find(({ id, query }) => id < event.id && query.matches(labels))
      if (hold !== undefined) return { consumer: hold.consumer, id: event.id - 1n }
    }
    return { consumer: oldest.consumer, id: lastId }
  }
  return unlessDamaged(search(), oldest)
}

/** Damage must not prevent the trim that removes it. */
async function unlessDamaged<Value>(exact: Promise<Value>, safe: Value): Promise<Value> {
  try {
    return await exact
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_CORRUPT')) return safe
    throw error
  }
}
