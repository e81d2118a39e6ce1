/**
 * An event with its own time leaves a gap in the ids, and so begins a block. A sorted import would write a block for each
 * event, which the background merges read and replace a moment later. So a commit with many such blocks merges them itself.
 *
 * It merges only blocks that follow each other, because live readers take the blocks of a commit in their order.
 */
import { blockHeaderBytes } from '../../contract/format/block.js'
import { encodeAttributes } from '../../contract/format/encode-attributes.js'
import { encodeIds } from '../../contract/format/merged-ids.js'
import type { BlockLabels } from '../labels/label-records.js'
import {
  blockBytesMax,
  labelledBlockBytesMax,
  mergedAtOnceMin,
  mergedBlocksMin,
  mergedBytesMax,
} from '../tuning.js'
import type { OpenBlock, TopicDraft } from './topic-draft.js'

/** The ids of a merged block are numbers from its first one on. */
const spanMax = BigInt(Number.MAX_SAFE_INTEGER - blockBytesMax)

/** How many blocks a commit has, and how many it writes if it merges them. */
export interface BlockCounts {
  readonly small: number
  readonly written: number
}

/** Returns the blocks to write instead. Returns undefined if the background merges would do better, or nothing. */
export function mergedAtOnce(blocks: readonly OpenBlock[]): OpenBlock[] | undefined {
  if (blocks.length < mergedAtOnceMin || !mayHaveLongRun(blocks)) return undefined
  const runs: OpenBlock[][] = []
  let [runBytes, allBytes, hasAttributes] = [0, 0, false]
  for (const block of blocks) {
    // Each gap takes a few bytes.
    const bytes = block.sizeBytes - blockHeaderBytes + block.attributesBytes + 8
    const run = runs.at(-1)
    hasAttributes ||= block.attributes !== undefined
    const bytesMax = hasAttributes ? labelledBlockBytesMax : blockBytesMax
    if (run !== undefined && runBytes + bytes <= bytesMax && mayFollow(run[0]!, block))
      run.push(block)
    else {
      runs.push([block])
      runBytes = blockHeaderBytes
      hasAttributes = block.attributes !== undefined
    }
    runBytes += bytes
    allBytes += bytes
  }
  const isWorthIt = runs.some((run) => run.length >= mergedBlocksMin) && allBytes <= mergedBytesMax
  if (!isWorthIt || interruptionsOf(runs) * mergedBlocksMin > blocks.length) return undefined
  return runs.map((run) => (run.length === 1 ? run[0]! : merge(run)))
}

/** A first look that allocates nothing, because a commit of many topics has many blocks too. */
function mayHaveLongRun(blocks: readonly OpenBlock[]): boolean {
  for (let at = mergedBlocksMin - 1; at < blocks.length; at++)
    if (blocks[at]!.draft === blocks[at - mergedBlocksMin + 1]!.draft) return true
  return false
}

/** How often a topic goes on in the same interval after another topic. Only the background merges join such runs. */
function interruptionsOf(runs: readonly OpenBlock[][]): number {
  const intervals = new Map<TopicDraft, bigint>()
  let previous: TopicDraft | undefined
  let count = 0
  for (const run of runs) {
    const { draft, intervalStart } = run[0]!
    if (draft !== previous && intervals.get(draft) === intervalStart) count++
    intervals.set(draft, intervalStart)
    previous = draft
  }
  return count
}

function mayFollow(first: OpenBlock, { draft, intervalStart, firstId }: OpenBlock): boolean {
  return (
    draft === first.draft &&
    intervalStart === first.intervalStart &&
    firstId - first.firstId < spanMax
  )
}

function merge(run: readonly OpenBlock[]): OpenBlock {
  const { draft, firstId, firstSequence, intervalStart } = run[0]!
  const hasAttributes = run.some((block) => block.attributes !== undefined)
  const attributes: OpenBlock['attributes'] = hasAttributes ? [] : undefined
  const payloads: Uint8Array[] = []
  const all: bigint[] = []
  const labels: BlockLabels[] = []
  let [sizeBytes, payloadBytes, attributesBytes] = [blockHeaderBytes, 0, 0]
  for (const block of run) {
    for (let at = 0; at < block.payloads.length; at++) {
      all.push(at === 0 ? block.firstId : block.firstId + BigInt(at))
      payloads.push(block.payloads[at]!)
      attributes?.push(block.attributes?.[at])
    }
    if (block.attributes !== undefined)
      labels.push({ id: all.at(-1)!, hashes: encodeAttributes(block.attributes).hashes })
    sizeBytes += block.sizeBytes - blockHeaderBytes
    payloadBytes += block.payloadBytes
    attributesBytes += block.attributesBytes
  }
  const ids = encodeIds(all)
  const place = { firstId, ids: hasAttributes ? ids : encodeIds([]) }
  const merged = { lastId: all.at(-1)!, ids, place, labels }
  const sizes = { sizeBytes, payloadBytes, attributesBytes, room: 0 }
  return { draft, firstId, firstSequence, intervalStart, payloads, attributes, merged, ...sizes }
}
