/**
 * Runs the steps of a repair, which builds a sound log from what is left of a damaged one, its *remains*. It copies
 * blocks, records and meta entries, and derives all else from them. docs/5-operate/troubleshooting.md has the rules.
 */
import type { Database } from '../../../store/database.js'
import { Store } from '../../../store/store.js'
import { reindex } from '../../../reindex/reindex.js'
import { BatchWriter } from '../../../store/batch-writer.js'
import type { Gap } from './block-chain.js'
import { BlockOrder } from './block-order.js'
import { writeCommitsAndLabels } from './commits-and-labels.js'
import { replaceDroppedNotes } from './erasure-notes.js'
import { copySpans } from './history-spans.js'
import { storedFormat, writeMeta } from './meta-entries.js'
import { restorePackedBlocks } from './packed-blocks.js'
import { copyCursors, copyProducers } from './positions.js'
import type { Rebuild } from './rebuild.js'
import type { Remains } from './remains.js'
import type { RepairReport } from './repair-report.js'
import { fillGaps } from './placeholders.js'
import { Survey } from './survey.js'
import { rebuildTopic } from './topic-rebuild.js'
import { copyWaiting } from './waiting-events.js'

interface RebuildOptions {
  /** The empty database or sublevel for the new log. Its keys have the same prefix in the remains. */
  readonly target: Database
  /** An empty database for what does not fit into memory. */
  readonly scratch: Database
  /** Gets the findings. */
  readonly report: RepairReport
  /** The time of the repair. */
  readonly at: Date
  /** Called after each write. It may throw to end the rebuild. */
  onWrite(entries: number): void
}

/** Leaves both databases open, and does not sync them. */
export async function rebuildLog(remains: Remains, options: RebuildOptions): Promise<void> {
  const { report, at, onWrite } = options
  const target = new BatchWriter(await Store.open(options.target, 'os'), onWrite)
  const scratch = new BatchWriter(await Store.open(options.scratch, 'os'), onWrite)
  const { keyspaces } = target.store
  const order = new BlockOrder(scratch)
  const rebuild: Rebuild = { remains, keyspaces, target, order, report, features: new Set() }
  try {
    const format = await storedFormat(rebuild)
    await restorePackedBlocks(rebuild)
    const survey = new Survey(scratch)
    await survey.run(rebuild, BigInt(at.getTime()) * 1_000_000n)
    const gaps: Gap[] = []
    for await (const topic of survey.topics()) {
      for (const gap of await rebuildTopic(rebuild, survey, topic)) gaps.push(gap)
    }
    const guessed = await fillGaps(rebuild, survey, gaps, at)
    await writeCommitsAndLabels(rebuild, survey.lastId)
    await target.flush()
    await copyCursors(rebuild, gaps)
    await copyProducers(rebuild)
    await copyWaiting(rebuild, survey.lastId)
    const index = await writeMeta(rebuild, format)
    await replaceDroppedNotes(rebuild, survey.lastId)
    await copySpans(rebuild, gaps, guessed, survey)
    await target.flush()
    await reindex(target.store, index)
  } finally {
    target.store.release()
    scratch.store.release()
  }
}
