/**
 * The step of a repair that copies the log's history. A history is a list of *spans*, one for each opening that changed
 * the log. Backups and projections use it to check that a log continues the state that they know.
 *
 * After a loss, or with recovered events, the repair marks the affected spans and adds a new one, so that such a check
 * fails.
 */
import type { Span } from '../../../../contract/format/span-record.js'
import { withLoss } from '../../../../contract/history/losses.js'
import {
  addSpan,
  newSpan,
  numberOfKey,
  putSpan,
  spanOfEntry,
  spansRange,
} from '../../../history/span-entries.js'
import type { Gap } from './block-chain.js'
import type { IdRange } from './block-order.js'
import type { Rebuild } from './rebuild.js'
import { exists } from './remains.js'
import type { Survey } from './survey.js'

/** Call it when the report has all losses. `guessed` has the ids of all lost events and placeholders. */
export async function copySpans(
  rebuild: Rebuild,
  gaps: readonly Gap[],
  guessed: IdRange | undefined,
  { lastId, recoveredId }: Survey,
): Promise<void> {
  const { remains, target, report } = rebuild
  // A backup or a projection with a later position lacks the recovered events. So the new span begins before the first.
  const keptId = recoveredId === undefined ? lastId : recoveredId - 1n
  let spans: Span[] = []
  let length = 0
  for await (const remnant of remains.scan(spansRange(rebuild))) {
    if (!exists(remnant)) continue
    const value = await remnant.read()
    const span = value && spanOfEntry(rebuild, [remnant.key, value])
    if (span !== undefined && span.afterId > keptId) break
    length = numberOfKey(rebuild, remnant.key)
    // A search needs consecutive numbers.
    if (span === undefined || spans.at(-1)?.number !== length - 1) spans = []
    if (span !== undefined) spans.push(span)
  }
  const fromId = firstLoss(rebuild, gaps, guessed?.firstId, recoveredId)
  // The first span keeps the losses before the known spans. A log that lacks it gets an empty one.
  if (fromId !== undefined && spans[0]?.number !== 1)
    spans.unshift(newSpan(1, spans[0]?.afterId ?? keptId))
  const repairSpan = newSpan(Math.max(length, 1) + 1, keptId)
  const throughId = guessed?.lastId ?? 0n
  const hash = Number.parseInt(repairSpan.name.slice(0, 8), 16)
  for (const [at, span] of spans.entries()) {
    const isHit = fromId !== undefined && fromId <= (spans[at + 1]?.afterId ?? lastId)
    await target.add([putSpan(rebuild, isHit ? withLoss(span, { fromId, throughId, hash }) : span)])
  }
  if (fromId !== undefined) await target.add(addSpan(rebuild, repairSpan))
  if (recoveredId === undefined) return
  report.changes.push({
    message:
      `The repair has recovered events that the log had lost unnoticed, from id ${recoveredId} on. So the ` +
      'log has a new history: make a full backup in a new directory, and build standbys and projections ' +
      'anew',
  })
}

/** The lowest id that a lost or recovered event may have. Undefined if there is none. */
function firstLoss(
  { report }: Rebuild,
  gaps: readonly Gap[],
  lostId: bigint | undefined,
  recoveredId: bigint | undefined,
): bigint | undefined {
  const { lost, unknown } = report
  if (unknown.length > 0 || lost.length > gaps.length) return 0n
  return lostId === undefined || (recoveredId ?? lostId) < lostId ? recoveredId : lostId
}
