/** What an open log knows about its store. `feed` keeps it current; appends and reads only look at it. */
import type { Clock } from '../contract/clock.js'
import { RetentionTime } from '../contract/removal/retention-time.js'
import { ByteCache } from './byte-cache.js'
import { StoredHistory } from './history/stored-history.js'
import type { Hooks } from './hooks.js'
import { LabelIndex } from './labels/label-index.js'
import type { OpenedLog } from './open-log.js'
import type { CheckedOptions } from './options.js'
import { cacheShares } from './read/cache-shares.js'
import { ErasedTopics } from './state/erased-topics.js'
import { LabelAges } from './state/label-ages.js'
import { ProducerStates } from './state/producer-states.js'
import { Recent } from './state/recent.js'
import { TopicStates } from './state/topic-state.js'
import { WriteFeed, type WriteFeedContext } from './state/write-feed.js'
import { EarlyRetentions } from './store/early-retentions.js'
import { RemovedEvents } from './store/removed-events.js'
import { SharedScans } from './store/shared-scans.js'
import { StoreFormat } from './store/store-format.js'
import { StoredTimes } from './times/stored-times.js'

export interface LogState extends WriteFeedContext {
  readonly feed: WriteFeed
  readonly scans: SharedScans
  /** The last id of the log that readers may see. */
  readonly lastId: () => bigint
  readonly clock: Clock
  /** The width of an interval of the time index. */
  readonly intervalNs: bigint
  /** The time by which retention measures the age of events. Reads need it too, because they leave out expired events. */
  readonly time: RetentionTime
  /** The time from which trims and expiries count an age. It doubts only the jumps of the clock since the opening. */
  readonly removalTime: RetentionTime
}

/** Does not read from the store; `loadState` does. */
export function createState(
  { store, meta }: OpenedLog,
  options: CheckedOptions,
  hooks: Hooks,
): LogState {
  const lastId = (): bigint => feed.lastId
  const intervalNs = BigInt(meta.index.intervalMs) * 1_000_000n
  const labels = new LabelIndex(store, new ByteCache(cacheShares(store, options).labelBytes))
  const known: WriteFeedContext = {
    store,
    format: new StoreFormat(store, meta.format, options.featureGate),
    history: new StoredHistory(store, lastId, meta.import),
    states: new TopicStates(store, { intervalNs, lastId }),
    earlyRetentions: new EarlyRetentions(store),
    producers: new ProducerStates(store),
    recent: new Recent(options.recentBytesMax, store.root.localCopy?.keepAlive),
    removed: new RemovedEvents(store.keyspaces.events),
    erased: new ErasedTopics(),
    ages: new LabelAges(),
    labels,
    times: new StoredTimes(store, labels.cache),
  }
  const feed = new WriteFeed(known, hooks)
  return {
    ...known,
    feed,
    scans: new SharedScans(store),
    lastId,
    clock: options.clock,
    intervalNs,
    time: new RetentionTime(options, meta.time, meta.upgrade?.at),
    removalTime: new RetentionTime(options, undefined),
  }
}

/** Reads only a few entries, however large the log is. */
export async function loadState(state: LogState): Promise<void> {
  const { feed, history, earlyRetentions, labels, times, format } = state
  await feed.findEnd()
  await history.load()
  await earlyRetentions.load()
  await labels.load(format.has('attributes'))
  await times.load(format.has('times'))
}
