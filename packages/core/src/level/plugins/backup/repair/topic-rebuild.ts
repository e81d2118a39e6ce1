/**
 * The step of a repair that rebuilds one topic. It decides which blocks belong to the topic, and where the topic begins
 * and ends. It goes from the last block to the first, so that the newest events win if a sequence was used twice.
 *
 * A `Remnant` is the last known version of a key in the damaged store (`remains`). It `isDoubtful` if a damaged file
 * may have had a later version, and `isForgotten` if the log had lost it without notice and may have gone on without
 * it. The `survey` knows the blocks that any entry mentions, also lost ones.
 *
 * The `chain` writes the accepted blocks to the new log. A block `fits` it unless later ones have used its sequences. A
 * forgotten block that does not fit is *displaced*: it goes into a topic `TOPIC.recovered-N`. A key has *vanished* if
 * it is gone without a trace of its deletion, and it is 'outdated' if only an earlier value is left.
 */
import type { EventReference } from '../../../../contract/api/cursor-api.js'
import type { Block } from '../../../../contract/format/block.js'
import {
  type TopicRecord,
  decodeTopicRecord,
  nothingTrimmed,
} from '../../../../contract/format/topic-record.js'
import { appendId, trailingId, within } from '../../../store/keyspace.js'
import { BlockChain, type Gap, startOf } from './block-chain.js'
import { DisplacedBlocks } from './displaced-blocks.js'
import { isBeforeRedaction } from './erasure-notes.js'
import { mergedAgain } from './merged-again.js'
import type { Rebuild } from './rebuild.js'
import { type Remnant, decodeRemnant, exists } from './remains.js'
import type { Survey } from './survey.js'
import { intactBlock, namedEvents, surplusBytes, topicExists } from './topic-evidence.js'

/** If more events are missing at the start, and nothing tells why, they count as trimmed. */
const unexplainedMax = 1_000_000

/** In place of a lost record. */
const unknownRecord: TopicRecord = { createdId: 1n, retention: null, trimmed: nothingTrimmed }

/** Writes the record and the intact events of a topic, and resolves with the gaps between them. */
export async function rebuildTopic(
  rebuild: Rebuild,
  survey: Survey,
  topic: string,
): Promise<Gap[]> {
  const remnant = await rebuild.remains.get(rebuild.keyspaces.topics.key(topic))
  if (!(await topicExists(rebuild, topic, remnant))) return []
  const record = await decodeRemnant(remnant, decodeTopicRecord)
  const isDoubtful =
    remnant.isDoubtful || remnant.state === 'outdated' || (exists(remnant) && record === undefined)
  return new TopicRebuild(rebuild, survey, topic, record ?? unknownRecord).run(isDoubtful)
}

class TopicRebuild {
  readonly #rebuild: Rebuild
  readonly #survey: Survey
  readonly #topic: string
  readonly #chain: BlockChain
  readonly #displaced: DisplacedBlocks
  #record: TopicRecord
  #mayUndoRedaction: boolean | undefined
  /** True if a block before the first intact one was deleted. */
  #hasDeletedStart = false

  constructor(rebuild: Rebuild, survey: Survey, topic: string, record: TopicRecord) {
    this.#rebuild = rebuild
    this.#survey = survey
    this.#topic = topic
    this.#record = record
    this.#chain = new BlockChain(rebuild, survey, topic)
    this.#displaced = new DisplacedBlocks(rebuild, survey, topic)
  }

  /** `isDoubtful` is true if a later version of the record may be lost. */
  async run(isDoubtful: boolean): Promise<Gap[]> {
    const chain = this.#chain
    await this.#takeBlocks(!isDoubtful && this.#record !== unknownRecord)
    const last = chain.last ?? startOf(this.#record)
    const end = await this.#findEnd(last)
    if (this.#record === unknownRecord) {
      if (end.sequence === 0) return []
      this.#note('Its record is lost. Set its retention again, and repeat its last trim')
    } else if (isDoubtful) {
      this.#note(
        'Its record may be an earlier version. Check its retention, and repeat its last trim',
      )
    }
    if (isDoubtful || this.#record === unknownRecord) await this.#repeatLostTrim(end, isDoubtful)
    chain.extend(chain.last ?? startOf(this.#record), end)
    this.#survey.noteId(end.id)
    await chain.end({ ...this.#record, createdId: this.#createdId() })
    return [...chain.gaps, ...(await this.#displaced.end())]
  }

  /** If the first event is lost as well, its placeholder sets the id later. */
  #createdId(): bigint {
    const { createdId, trimmed } = this.#record
    const { first } = this.#chain
    if (createdId !== unknownRecord.createdId) return createdId
    return first?.firstSequence === 1 ? first.firstId : trimmed.id || createdId
  }

  async #takeBlocks(isRecordCertain: boolean): Promise<void> {
    const { remains, keyspaces } = this.#rebuild
    const chain = this.#chain
    const prefix = keyspaces.events.topicPrefix(this.#topic)
    const { trimmed, createdId } = this.#record
    const range = { gt: appendId(prefix, trimmed.id), lt: within(prefix).lt, reverse: true }
    let nextId: bigint | undefined
    for await (const found of remains.scan(range)) {
      // A compaction deletes other keys, to mark its range.
      if (found.key.length !== range.gt.length) continue
      // A merged block has these events.
      if (nextId !== undefined && trailingId(found.key) >= nextId) continue
      const remnant = (isRecordCertain && (await this.#neverRemoved(found, nextId))) || found
      if (remnant.state === 'deleted') this.#hasDeletedStart = true
      // A merged block that is damaged can be made again, if copies of all its events are left.
      const block =
        (await intactBlock(this.#topic, remnant)) ??
        (await mergedAgain(this.#rebuild, this.#topic, remnant, startOf(this.#record).id))
      if (block === undefined || (await this.#mayBeRedacted(remnant, block))) {
        if (remnant.isForgotten) this.#displaced.noteLost()
        continue
      }
      nextId = block.firstId
      this.#survey.noteId(block.lastId)
      this.#hasDeletedStart = false
      if (block.firstId >= createdId && chain.fits(block)) await chain.prepend(block)
      else if (remnant.isForgotten) await this.#displaced.prepend(block)
      // The other blocks are those of a deleted topic with the same name.
      else break
      if (remnant.isForgotten) this.#survey.noteRecovered(block.firstId)
    }
    const { first } = chain
    // The record also belongs to such a deleted topic, if it has trimmed the sequence of a later event.
    if (first && first.firstSequence + first.indexOf(trimmed.id + 1n) <= trimmed.sequence) {
      this.#record = unknownRecord
    }
  }

  /** Returns a vanished block if no deletion of the topic and no merge can have removed it. */
  async #neverRemoved(
    { key, vanished }: Remnant,
    nextId: bigint | undefined,
  ): Promise<Remnant | undefined> {
    const id = trailingId(key)
    if (vanished === undefined || id < this.#record.createdId) return undefined
    return (await this.#survey.blocksBetween(this.#topic, id, nextId)).count === 0
      ? vanished
      : undefined
  }

  /** True if a redaction may have replaced the block by one that is lost. */
  async #mayBeRedacted({ isDoubtful }: Remnant, block: Block): Promise<boolean> {
    if (!isDoubtful || !block.hasAttributes) return false
    if (await isBeforeRedaction(this.#rebuild, block, this.#record.trimmed.id)) return true
    // The note may be lost as well, and earlier versions wrote none.
    if (this.#mayUndoRedaction === undefined) {
      const surplus = await surplusBytes(this.#rebuild, this.#topic, this.#record)
      // Blocks with more bytes than the index has counted still have content that was redacted.
      this.#mayUndoRedaction = (surplus ?? 0) > 0
      if (this.#mayUndoRedaction) {
        const message =
          'Some intact events count as lost, because a lost redaction may have erased them'
        this.#rebuild.report.changes.push({ topic: this.#topic, message })
      }
    }
    return this.#mayUndoRedaction
  }

  /** Finds the last event that the topic is known to have had. */
  async #findEnd(last: EventReference): Promise<EventReference> {
    const { createdId } = this.#record
    const isFirstLost = last.sequence === 0 && this.#record !== unknownRecord
    let end = isFirstLost ? { id: createdId, sequence: 1 } : last
    let highest = 0
    // The time index, the producers and the cursors name events. The id is 0 if they know only the sequence.
    for await (const { id, sequence } of namedEvents(this.#rebuild, this.#topic, createdId)) {
      if (id === 0n) highest = Math.max(highest, sequence)
      else if (id > end.id && sequence > end.sequence) end = { id, sequence }
    }
    const { count, lastId = end.id } = await this.#survey.blocksBetween(this.#topic, end.id)
    end = { id: lastId, sequence: end.sequence + count }
    if (highest > end.sequence) {
      this.#survey.noteId(end.id)
      end = { id: this.#survey.lastId + BigInt(highest - end.sequence), sequence: highest }
    }
    if (count > 0) this.#note(`More events may be lost after sequence ${end.sequence}`)
    return end
  }

  /** Trims the topic if its first events were removed, and not lost. */
  async #repeatLostTrim(end: EventReference, isDoubtful: boolean): Promise<void> {
    const { remains, keyspaces, report } = this.#rebuild
    const topic = this.#topic
    const { first } = this.#chain
    const start = startOf(this.#record)
    const gone = first ? { id: first.firstId - 1n, sequence: first.firstSequence - 1 } : end
    if (gone.sequence <= start.sequence) return
    const named = await this.#survey.blocksBetween(topic, start.id, gone.id + 1n)
    const before = await remains.get(appendId(keyspaces.events.topicPrefix(topic), gone.id))
    const isTrim =
      named.count === 0 && (this.#hasDeletedStart || (isDoubtful && !before.isDoubtful))
    if (!isTrim && gone.sequence - start.sequence <= unexplainedMax) return
    // The trim may have ended at any event of the first block but its last.
    const { id, sequence } = (isTrim && first?.isMerged === false && first.events().at(-2)) || gone
    if (sequence > gone.sequence) {
      report.lost.push({ topic, firstSequence: gone.sequence + 1, lastSequence: sequence })
    }
    const { bytes } = this.#record.trimmed
    this.#record = { ...this.#record, trimmed: { id, sequence, bytes } }
    this.#note(
      `The end of its last trim is lost. The events up to sequence ${sequence} count as trimmed`,
    )
  }

  #note(message: string): void {
    this.#rebuild.report.unknown.push({ topic: this.#topic, message })
  }
}
