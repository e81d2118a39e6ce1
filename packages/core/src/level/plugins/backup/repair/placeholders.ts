/**
 * The step of a repair that writes a placeholder for each lost event, so that sequences have no gaps and readers see
 * the loss. A placeholder needs an id between those of its neighbours that no other event has.
 *
 * A `Gap` is a range of lost events of one topic. `order` knows which ids the new log has used, and `survey` knows at
 * which ids the lost blocks ended.
 */
import { LogEvent } from '../../../../contract/api/log-event.js'
import { assert } from '../../../../contract/errors.js'
import { encodeEvents } from '../../../../contract/format/block-parts.js'
import { lostMark } from '../../../../contract/format/lost-mark.js'
import { decodeTopicRecord, encodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { appendId } from '../../../store/keyspace.js'
import { type Gap, idsOf } from './block-chain.js'
import type { BlockOrder, IdRange } from './block-order.js'
import type { Rebuild } from './rebuild.js'
import type { Survey } from './survey.js'

/** So many placeholders are about as large as other blocks with attributes. */
const perBlockMax = 200

interface PlaceholderBlock extends IdRange {
  readonly topic: string
  readonly firstSequence: number
}

/** Resolves with ids that cover all lost events and their placeholders; undefined without a gap. */
export async function fillGaps(
  rebuild: Rebuild,
  survey: Survey,
  gaps: readonly Gap[],
  at: Date,
): Promise<IdRange | undefined> {
  const { order, target, keyspaces, report, features } = rebuild
  const narrowed: Gap[] = []
  for (const gap of gaps) {
    const { topic, before, after } = gap
    for await (const part of byBlock(survey, gap)) narrowed.push(part)
    report.lost.push({
      topic,
      firstSequence: before.sequence + 1,
      lastSequence: after.sequence - 1,
    })
    features.add('attributes')
  }
  // It tries the most exact ids first: within the lost blocks, then anywhere in each gap, and at last also before the
  // first id that the record of a topic has.
  const blocks =
    (await assignIds(order, narrowed)) ??
    (await assignIds(order, gaps)) ??
    (await assignIds(order, gaps.map(withAnyStart)))
  assert(blocks !== undefined, 'lost events have left their ids free')
  const mark = lostMark(at)
  const empty = new Uint8Array(0)
  for (const { topic, firstId, lastId, firstSequence } of blocks) {
    const events = Array.from({ length: Number(lastId - firstId) + 1 }, (_, index) => {
      return new LogEvent(firstId + BigInt(index), firstSequence + index, topic, empty, mark)
    })
    await target.put(
      appendId(keyspaces.events.topicPrefix(topic), lastId),
      encodeEvents(events, {}),
    )
    if (firstSequence === 1) await setCreatedId(rebuild, topic, firstId)
  }
  return gaps.length === 0 ? undefined : [...gaps.map(idsOf), ...blocks].reduce(covering)
}

function covering(one: IdRange, other: IdRange): IdRange {
  return {
    firstId: one.firstId < other.firstId ? one.firstId : other.firstId,
    lastId: one.lastId > other.lastId ? one.lastId : other.lastId,
  }
}

/**
 * Splits a gap, so that a placeholder gets the last id of each lost block. Nothing tells how many events each block had.
 * So the last block takes all that are left, and no placeholder comes before the id of its event.
 */
async function* byBlock(survey: Survey, gap: Gap): AsyncGenerator<Gap, void, undefined> {
  const { topic, after } = gap
  let { before } = gap
  let lastId: bigint | undefined
  for await (const nextId of survey.blockEnds(topic, before.id, after.id)) {
    const sequence = before.sequence + 1
    if (lastId !== undefined && sequence + 1 < after.sequence) {
      yield { topic, before, after: { id: lastId + 1n, sequence: sequence + 1 } }
      before = { id: lastId, sequence }
    }
    lastId = nextId
  }
  yield { topic, before, after: lastId === undefined ? after : { ...after, id: lastId + 1n } }
}

async function setCreatedId(
  { target, keyspaces }: Rebuild,
  topic: string,
  createdId: bigint,
): Promise<void> {
  const key = keyspaces.topics.key(topic)
  await target.flush()
  const record = decodeTopicRecord((await target.store.get(key))!)
  await target.put(key, encodeTopicRecord({ ...record, createdId }))
}

/** A record with a damaged key has the first id of another topic. */
function withAnyStart(gap: Gap): Gap {
  return gap.before.sequence === 0 ? { ...gap, before: { id: 0n, sequence: 0 } } : gap
}

/** The first event of a topic keeps its id if the record has it: that id tells topics of one name apart. */
function withFirstApart(gap: Gap): Gap[] {
  const { id, sequence } = gap.before
  if (sequence > 0 || id === 0n) return [gap]
  return [
    { ...gap, after: { id: id + 2n, sequence: 2 } },
    { ...gap, before: { id: id + 1n, sequence: 1 } },
  ]
}

/**
 * The gap that begins last chooses first, and takes the highest ids. That finds ids for all gaps if there is
 * a way. Otherwise resolves with undefined, and leaves the order as it was.
 */
async function assignIds(
  order: BlockOrder,
  gaps: readonly Gap[],
): Promise<PlaceholderBlock[] | undefined> {
  const blocks: PlaceholderBlock[] = []
  const sorted = gaps
    .flatMap(withFirstApart)
    .sort((one, other) => Number(other.before.id - one.before.id))
  for (const gap of sorted) {
    const { topic, before, after } = gap
    let left = after.sequence - before.sequence - 1
    for await (const free of order.free(idsOf(gap))) {
      for (let { lastId } = free; left > 0 && lastId >= free.firstId;) {
        const count = Math.min(left, perBlockMax, Number(lastId - free.firstId) + 1)
        left -= count
        const firstId = lastId - BigInt(count - 1)
        blocks.push({ topic, firstId, lastId, firstSequence: before.sequence + left + 1 })
        await order.add(topic, { firstId, lastId })
        lastId = firstId - 1n
      }
      if (left === 0) break
    }
    if (left === 0) continue
    for (const block of blocks) await order.remove(block)
    return undefined
  }
  return blocks
}
