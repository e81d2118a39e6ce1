/**
 * Checks the files of a store, then its entries. Each phase reads one sublevel in order, so that memory
 * does not grow with the log. An unreadable entry is a problem like any other, and the check
 * continues after it. If the store has snapshots, all phases see the same moment.
 *
 * Commits and the time index name each block and interval again, in another order. As long as the
 * sums of these names agree, no entry is searched for.
 */
import type { AbortSignalLike } from '../../../../contract/api/abort-signal.js'
import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import type { Store } from '../../../store/store.js'
import type { StoreFormat } from '../../../store/store-format.js'
import { checkBlocks } from './check-blocks.js'
import { checkCommits } from './check-commits.js'
import { checkCursors } from './check-cursors.js'
import { checkTimeIndex, compareInterval } from './check-time-index.js'
import { TimesCheck } from './check-times.js'
import { checkPacks } from './check-packs.js'
import { checkLabels, checkRecords } from './check-records.js'
import { RecordSum } from './record-sum.js'
import { VerifyReads } from './verify-reads.js'
import { checkFiles } from './check-files.js'
import { checkSearches } from './check-searches.js'
import { damageError } from '../../../../contract/errors.js'

/** See `EventLog.verify`. */
export async function* verifyLog(
  store: Store,
  format: StoreFormat,
  intervalNs: bigint,
  signal: AbortSignalLike | undefined,
): AsyncGenerator<VerifyStep, undefined> {
  let first: string | undefined
  try {
    for await (const step of checkStore(store, format, intervalNs, signal)) {
      if (step.type === 'problem') first ??= step.message
      yield step
    }
  } finally {
    // Only at the end, because a member closes its log to replace it.
    if (first !== undefined) store.noteDamage(damageError(first))
  }
  return undefined
}

async function* checkStore(
  store: Store,
  format: StoreFormat,
  intervalNs: bigint,
  signal: AbortSignalLike | undefined,
): AsyncGenerator<VerifyStep> {
  if (!(yield* checkFiles(store, signal))) return
  const reads = new VerifyReads(store, signal)
  const blocks = new RecordSum()
  const intervals = new RecordSum()
  const times = new TimesCheck(reads, intervalNs)
  let isSearched = false
  try {
    for await (const step of checkBlocks(reads, intervalNs, 'events')) {
      if (step.type === 'block') {
        blocks.add(step.topic, step.lastId)
        times.addBlock(step.block, step.trimmedId)
        isSearched ||= step.isSearched
      } else if (step.type !== 'interval') yield step
      else if (step.isTrimmed) yield* compareInterval(reads, step)
      else if (step.isComplete) intervals.add(step.topic, step.lastId, step.lastSequence)
    }
    yield* checkCommits(reads, blocks)
    yield* checkTimeIndex(reads, intervalNs, intervals)
    if (times.hasEvents || format.has('times')) yield* times.run()
    yield* checkLabels(reads)
    if (isSearched) yield* checkSearches(reads)
    yield* checkCursors(reads)
    yield* checkRecords(reads)
    yield* checkPacks(store, reads)
    yield* reads.unreadable()
  } finally {
    await reads.close()
  }
}
