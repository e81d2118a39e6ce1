/** Copies the spans of the history. After a loss, the new log begins a history of its own. */
import type { Span } from '../format/span-record.js'
import { withLoss } from '../history/losses.js'
import {
  addSpan,
  newSpan,
  numberOfKey,
  putSpan,
  spanOfEntry,
  spansRange,
} from '../history/span-entries.js'
import type { Gap } from './block-chain.js'
import type { Rebuild } from './rebuild.js'
import { exists } from './remains.js'

/** Call it when the report has all losses. `lastId` is the last id of the new log. */
export async function copySpans(
  rebuild: Rebuild,
  gaps: readonly Gap[],
  lastId: bigint,
): Promise<void> {
  const { remains, target } = rebuild
  let spans: Span[] = []
  let length = 0
  for await (const remnant of remains.scan(spansRange(rebuild))) {
    if (!exists(remnant)) continue
    const value = await remnant.read()
    const span = value && spanOfEntry(rebuild, [remnant.key, value])
    if (span !== undefined && span.afterId > lastId) break
    length = numberOfKey(rebuild, remnant.key)
    // A search needs a row without holes.
    if (span === undefined || spans.at(-1)?.number !== length - 1) spans = []
    if (span !== undefined) spans.push(span)
  }
  const fromId = firstLoss(rebuild, gaps)
  const own = newSpan(length + 1, lastId)
  const hash = Number.parseInt(own.name.slice(0, 8), 16)
  for (const [at, span] of spans.entries()) {
    const isHit = fromId !== undefined && fromId <= (spans[at + 1]?.afterId ?? lastId)
    await target.add([putSpan(rebuild, isHit ? withLoss(span, { fromId, hash }) : span)])
  }
  if (fromId !== undefined) await target.add(addSpan(rebuild, own))
}

/** The lowest id that a loss may have had. Undefined if nothing is lost. */
function firstLoss({ report }: Rebuild, gaps: readonly Gap[]): bigint | undefined {
  const { lost, unknown } = report
  if (unknown.length > 0 || lost.length > gaps.length) return 0n
  if (gaps.length === 0) return undefined
  return gaps
    .map(({ before }) => before.id + 1n)
    .reduce((one, other) => (one < other ? one : other))
}
