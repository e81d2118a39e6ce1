/** Connects trims, deletions and redactions with the plain log, and with the plugins that keep copies of events. */
import { boundedHoldMs } from '../../../contract/limits.js'
import { literally } from '../../../contract/read/star-topics.js'
import { TimeReads } from '../../../contract/time/time-reads.js'
import type { PlainLog } from '../../plain-log.js'
import type { Consumers } from '../consumer/consumers.js'
import type { Merges } from '../merges/merges.js'
import type { Reports } from '../reports/reports.js'
import type { Schedule } from '../schedule/schedule.js'
import { LetterIndex } from './erasure/letter-index.js'
import type { RedactContext } from './erasure/redact.js'
import { Erasures } from './space/erasures.js'
import type { TrimContext } from './trim-context.js'
import { TrimThrottle } from './trim-throttle.js'
import { type RemovalContext, TrimQueue } from './trim/trim-queue.js'
import { UnerasedTrims } from './unerased-trims.js'
import type { CheckedOptions } from '../../options.js'

/** An event that goes must also leave these plugins. No hook fits that, because their writes join the removal's batch. */
export interface OtherPlugins {
  readonly merges: Merges
  readonly schedule: Schedule
  readonly consumers: Consumers
  readonly reports: Reports
}

export function createRemovalContext(
  log: PlainLog,
  options: CheckedOptions,
  others: OtherPlugins,
): RemovalContext & RedactContext {
  const { groups } = others.consumers
  const context = createTrimContext(log, options, others)
  return {
    ...context,
    trims: new TrimQueue(context),
    read: (topics, match, afterId) => log.reading.readers.matching(topics, match, afterId),
    letterIndex: new LetterIndex(),
    eraseMessages: (topics) => others.reports.eraseMessages(topics),
    eraseStarts: (tags) => groups.eraseStarts(tags),
    eraseStartsOf: (names) => groups.eraseStartsOf(names),
    untagJobs: (redact, keptTags) => groups.untag(redact, keptTags),
    redactInMemory: (redact, topics) => groups.redact(redact, topics),
  }
}

function createTrimContext(
  log: PlainLog,
  { readOnly }: CheckedOptions,
  { merges, schedule }: OtherPlugins,
): TrimContext {
  const { store, scans, states, format, earlyRetentions, feed } = log.state
  const { clock, time, removalTime, intervalNs, lastId } = log.state
  const { access, committer, cursors, counts } = log.writing
  const { readers, byTime } = log.reading
  const byId = { ...byTime.byId, assertOpen: () => access.assertReadable() }
  return {
    store,
    scans,
    states,
    format,
    earlyRetentions,
    trimWatches: feed.trimWatches,
    intervalNs,
    lastId,
    now: () => time.now(),
    holdBoundId: () => removalTime.idOfAge(boundedHoldMs),
    committer,
    cursors,
    lists: byTime.lists,
    byTime,
    readOne: (topic, id) => readers.positions.readOne(topic, id),
    readPeriod: (topics, options) =>
      new TimeReads(log.owner, { ...byTime, byId }).read(literally(topics), options),
    readUpToDamage: (topic, match, afterId) => {
      const begin = () => Promise.resolve({ type: 'id', id: afterId + 1n } as const)
      return readers.readFrom({ type: 'topic', topic }, begin, { match })
    },
    findConflict: (conflict) => readers.firstConflict(conflict),
    onRemove: (blocks, throughId) => log.cursorContext.guard.noteRemoved(blocks, throughId),
    rewrites: merges.rewrites,
    packs: merges.packs,
    timeMerges: merges.times,
    conditions: schedule.conditions,
    throttle: new TrimThrottle(clock, () => counts.bytes),
    unerased: new UnerasedTrims(),
    erasures: new Erasures({
      store,
      committer,
      clock,
      readOnly,
      lastId,
      releaseReaders: () => readers.release(),
      onError: log.emitter.reportError,
    }),
  }
}
