/** Puts together what an open log reads with. */
import { idOfTime } from '../contract/arguments/time-range.js'
import type { BlockRange } from '../contract/format/block-range.js'
import { LiveEnd, type LogReach } from '../contract/read/live-end.js'
import type { ReadingLog } from '../contract/time/time-reads.js'
import type { TimeSource } from '../contract/time/time-source.js'
import { startOfTime } from '../contract/time/time-starts.js'
import type { Hooks } from './hooks.js'
import type { LogState } from './log-state.js'
import type { LogWriting } from './log-writing.js'
import type { CheckedOptions } from './options.js'
import { BlockCache, makesAllWrites } from './read/block-cache.js'
import { cacheShares } from './read/cache-shares.js'
import { countIntervals } from './read/histogram.js'
import { idReadsOf } from './read/id-reads.js'
import { Pages } from './read/pages.js'
import { Readers } from './read/readers.js'
import { Removals } from './read/removals.js'
import { ResultCache } from './read/result-cache.js'
import { StoredLists } from './read/time-lists.js'
import { TopicDescriptions } from './read/topic-descriptions.js'
import { floorOf, topicFloors } from './read/topic-floors.js'
import { TrimmedTopics } from './read/trimmed-topics.js'
import type { LogMeta } from './store/meta.js'

export interface LogReading {
  /** Reads in the order of ids. */
  readonly readers: Readers
  /** What reads by the time of events need beside that. */
  readonly byTime: TimeSource<BlockRange>
  readonly descriptions: TopicDescriptions
  readonly trimmedTopics: TrimmedTopics
  readonly removals: Removals
  readonly blocks: BlockCache
}

interface ReadingContext {
  /** The log that users hold. */
  readonly owner: ReadingLog
  readonly meta: LogMeta
  readonly options: CheckedOptions
  readonly hooks: Hooks
}

export function createReading(
  state: LogState,
  writing: LogWriting,
  { owner, meta, options, hooks }: ReadingContext,
): LogReading {
  const { store, states, feed, clock } = state
  const { access, cursors } = writing
  const { resultBytes, blockBytes } = cacheShares(store, options)
  const blocks = new BlockCache(store, states, blockBytes)
  const removals = new Removals(store, meta.logId, () => {
    results.clear()
    blocks.clear()
  })
  const results: ResultCache = new ResultCache(removals, resultBytes)
  hooks.changedBlock.add((key) => blocks.noteChange(key))
  hooks.erasure.add((erasure) => removals.noteErasure(erasure))
  const trimmedTopics = new TrimmedTopics(store)
  hooks.removal.add((topic, throughId, isDeleted) =>
    isDeleted ? trimmedTopics.forget(topic) : trimmedTopics.note(topic, throughId),
  )
  const pages = new Pages({
    ...state,
    cache: blocks,
    makesAllWrites: makesAllWrites(store, options.readOnly !== undefined),
    topicWrites: () => feed.topicWrites,
  })
  const readers: Readers = new Readers({
    ...state,
    cursors,
    removals,
    results,
    pages,
    trimWatches: feed.trimWatches,
    startOfTime: async (topics, time, lastId = feed.lastId) =>
      lists.orderOf(topics) === 'ordered'
        ? idOfTime(time)
        : await startOfTime(owner, topics, time, lastId + 1n),
    liveEnd: (to) => new LiveEnd(to, clock, () => findReach(state, writing, options)),
    assertOpen: () => access.assertReadable(),
  })
  const lists: StoredLists = new StoredLists({
    ...state,
    pages,
    readBlock: (topic, id) => readers.positions.readBlock(topic, id),
    floorOf: (record) => floorOf(state, record),
  })
  const { intervalMs } = meta.index
  const counting = { ...state, readers }
  return {
    readers,
    byTime: {
      byId: idReadsOf({ ...counting, intervalMs, assertOpen: () => access.assertOpen() }),
      lists,
      count: (topics, range) => countIntervals(counting, topics, range),
      floorsOf: (topics) => topicFloors(state, topics),
    },
    descriptions: new TopicDescriptions(store, states, lists, readers.positions),
    trimmedTopics,
    removals,
    blocks,
  }
}

/** Tells a live read with an end how far the log has come: its last id, and a time before which no further event can arrive. */
async function findReach(
  { store, feed }: LogState,
  { committer }: LogWriting,
  { scheduleClock }: CheckedOptions,
): Promise<LogReach> {
  const time = scheduleClock.earliest()
  await committer.settled()
  const isCurrent = await store.confirm().then(
    () => true,
    () => false,
  )
  return { lastId: feed.lastId, time: isCurrent ? time : undefined }
}
