/**
 * For a repair: writes the intact blocks of one topic to the new log, from the topic's end to its start, and notes the
 * gaps in their sequences. A *block* is a stored value with consecutive events. Later steps fill the gaps with
 * placeholders.
 */
import type { EventReference } from '../../../../contract/api/cursor-api.js'
import type { Block } from '../../../../contract/format/block.js'
import { partsOf } from '../../../../contract/format/block-parts.js'
import { BlockRange } from '../../../../contract/format/block-range.js'
import { type TopicRecord, encodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { appendId } from '../../../store/keyspace.js'
import type { IdRange } from './block-order.js'
import { writeErasureNotes } from './erasure-notes.js'
import type { Rebuild } from './rebuild.js'
import type { Survey } from './survey.js'
import { featuresOfTimes, listedEventsOf } from '../../../times/listed-event.js'

/** The events between `before` and `after` are lost. */
export interface Gap {
  readonly topic: string
  readonly before: EventReference
  readonly after: EventReference
}

/** The ids that the lost events may have had. */
export function idsOf({ before, after }: Gap): IdRange {
  return { firstId: before.id + 1n, lastId: after.id - 1n }
}

export class BlockChain {
  readonly topic: string
  readonly gaps: Gap[] = []
  readonly #rebuild: Rebuild
  readonly #survey: Survey
  /** The earliest block so far. It is not written yet, because it may have trimmed events. */
  first: Block | undefined
  last: EventReference | undefined

  constructor(rebuild: Rebuild, survey: Survey, topic: string) {
    this.#survey = survey
    this.#rebuild = rebuild
    this.topic = topic
  }

  /** False if later blocks have used the sequences of this one again. */
  fits({ lastSequence }: Block): boolean {
    return this.first === undefined || lastSequence < this.first.firstSequence
  }

  async prepend(block: Block): Promise<void> {
    const end = { id: block.lastId, sequence: block.lastSequence }
    await this.#writeFirst(end)
    this.last ??= end
    this.first = block
  }

  /** Notes a gap at the end, if the topic is known to have gone on from `before` to this event. */
  extend(before: EventReference, { id, sequence }: EventReference): void {
    this.#noteGap(before, { id: id + 1n, sequence: sequence + 1 })
  }

  /** Writes the first block, without its trimmed events, and the record of the topic. */
  async end(record: TopicRecord): Promise<void> {
    const { target, keyspaces } = this.#rebuild
    // The trimmed events that are cut out of the first block count as trimmed bytes from now on.
    const trimmed = { ...record.trimmed }
    trimmed.bytes += this.first?.payloadBytesBefore(this.first.indexOf(trimmed.id + 1n)) ?? 0
    await this.#writeFirst(startOf(record))
    await target.put(keyspaces.topics.key(this.topic), encodeTopicRecord({ ...record, trimmed }))
  }

  async #writeFirst(before: EventReference): Promise<void> {
    const { first, topic } = this
    if (first === undefined) return
    const { target, keyspaces, order, features, report } = this.#rebuild
    this.#noteGap(before, { id: first.firstId, sequence: first.firstSequence })
    const kept = BlockRange.between(first, before.id + 1n, first.lastId)
    // Merged blocks overlap, and only their commits knew how. The new log merges the parts again.
    for (const block of first.isMerged || kept.from > 0 ? partsOf(kept) : [first]) {
      if (block.hasAttributes) features.add('attributes')
      if (block.attributes?.hasKeys) features.add('idempotency')
      for (const feature of featuresOfTimes(listedEventsOf(block))) features.add(feature)
      await target.put(appendId(keyspaces.events.topicPrefix(topic), block.lastId), block.bytes)
      await order.add(topic, block, block.attributes?.hashes())
      await writeErasureNotes(this.#rebuild, block, this.#survey.lastId)
    }
    report.events += kept.count
  }

  #noteGap(before: EventReference, after: EventReference): void {
    if (after.sequence > before.sequence + 1) this.gaps.push({ topic: this.topic, before, after })
  }
}

/** The position before the first event of a topic that is not trimmed. */
export function startOf({ createdId, trimmed }: TopicRecord): EventReference {
  return { id: trimmed.id < createdId ? createdId - 1n : trimmed.id, sequence: trimmed.sequence }
}
