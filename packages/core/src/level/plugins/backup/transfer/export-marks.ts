/**
 * Makes the placeholders ("marks" in this code) for damaged events in an export, one for each sequence. A mark gets the id
 * of its event where the commit tells it. Otherwise it gets the highest free id that the block may have had.
 *
 * A *block* is a stored value with events of one topic, and a *commit* lists the blocks of one write by their *names*:
 * topic and last id. A *merged* block was made of small ones, so its ids have gaps, and its name may list them.
 */
import type { EventAttributes } from '../../../../contract/api/event-attributes.js'
import { LogEvent } from '../../../../contract/api/log-event.js'
import type { GoetheError } from '../../../../contract/errors.js'
import { Block } from '../../../../contract/format/block.js'
import { encodeEvents } from '../../../../contract/format/block-parts.js'
import type { BlockName } from '../../../format/commit-record.js'
import { distancesOf } from '../../../../contract/format/merged-ids.js'
import { commitStart } from '../../../store/commit-blocks.js'
import { type Damage, damageAround, damagedEventsError } from '../../../store/damaged-range.js'
import type { DatabaseSnapshot } from '../../../store/database.js'
import { appendId } from '../../../store/keyspace.js'
import type { Store } from '../../../store/store.js'
import { blockAt } from '../../../store/stored-entry.js'

const marksPerBlock = 200

interface MarksContext {
  store: Store
  snapshot: DatabaseSnapshot | undefined
  /** The export has only the events after this id. */
  after: bigint
  mark: EventAttributes
  /** Called once for each range of damaged events. */
  onDamage(error: GoetheError): void
}

/** A range of damaged events, and how far its marks have come. */
interface OpenRange {
  readonly damage: Damage
  nextId: bigint
  nextSequence: number
  blocksLeft: number
}

export class ExportMarks {
  readonly #context: MarksContext
  /** The last range of each topic. */
  readonly #ranges = new Map<string, OpenRange>()
  #taken: { names: readonly BlockName[]; ids: Set<bigint> } | undefined

  constructor(context: MarksContext) {
    this.#context = context
  }

  /** Returns the blocks that replace a damaged one. `names` are all blocks of its commit. */
  async blocksFor(name: BlockName, names: readonly BlockName[], cause: Error): Promise<Block[]> {
    const { topic, lastId } = name
    const last = this.#ranges.get(topic)
    const range = last?.blocksLeft ? last : await this.#begin(name, cause)
    range.blocksLeft--
    // Each later block needs at least one mark. This one takes as many others as it has ids for.
    const wanted = range.damage.lastSequence - range.nextSequence + 1 - range.blocksLeft
    const ids = await this.#idsFor(name, names, range.nextId, wanted)
    range.nextId = lastId + 1n
    // Further blocks are missing, and nothing tells where they were.
    if (range.blocksLeft === 0 && ids.length !== wanted)
      throw damagedEventsError(range.damage, cause)
    const blocks: Block[] = []
    for (let from = 0; from < ids.length; from += marksPerBlock) {
      const marks = ids.slice(from, from + marksPerBlock).map((id) => {
        return new LogEvent(id, range.nextSequence++, topic, new Uint8Array(0), this.#context.mark)
      })
      blocks.push(new Block(topic, encodeEvents(marks, { isMerged: true })))
    }
    return blocks
  }

  async #begin(name: BlockName, cause: Error): Promise<OpenRange> {
    const { store, snapshot, after, onDamage } = this.#context
    const damage = await damageAround(store, name, snapshot)
    const { firstId, firstSequence, blockIds } = damage
    const error = damagedEventsError(damage, cause)
    // Nothing tells how many of these events the export before has, or the marks before.
    if (firstId <= (this.#ranges.get(name.topic)?.damage.lastId ?? after)) throw error
    onDamage(error)
    const range = {
      damage,
      nextId: firstId,
      nextSequence: firstSequence,
      blocksLeft: blockIds.length,
    }
    this.#ranges.set(name.topic, range)
    return range
  }

  /** Up to `count` ascending ids from `firstId` on, which end with that of the block. */
  async #idsFor(
    name: BlockName,
    names: readonly BlockName[],
    firstId: bigint,
    count: number,
  ): Promise<bigint[]> {
    const { store, snapshot } = this.#context
    const listed = listedIds(name)
    if (listed.length > 1) return listed.filter((id) => id >= firstId).slice(-count)
    const taken = await this.#takenIn(names)
    const lowest = name.merged?.firstId ?? (await commitStart(store, name.lastId, snapshot))
    const ids = [name.lastId]
    for (let id = name.lastId - 1n; ids.length < count && id >= firstId && id >= lowest; id--) {
      if (!taken.has(id)) ids.push(id)
      // Only a merged block has other events between its own.
      else if (name.merged === undefined) break
      taken.add(id)
    }
    return ids.reverse()
  }

  /** The ids of a commit that belong to other events or marks. */
  async #takenIn(names: readonly BlockName[]): Promise<Set<bigint>> {
    if (this.#taken?.names === names) return this.#taken.ids
    const { store, snapshot } = this.#context
    const ids = new Set(names.flatMap(listedIds))
    for (const { topic, lastId } of names.some(({ merged }) => merged) ? names : []) {
      const key = appendId(store.keyspaces.events.topicPrefix(topic), lastId)
      const block = blockAt(topic, key, await store.get(key, snapshot))
      if (block instanceof Block) for (const { id } of block.events()) ids.add(id)
    }
    this.#taken = { names, ids }
    return ids
  }
}

/** The ids of a block that its commit has: all of them, or only the last. */
function listedIds({ lastId, merged }: BlockName): bigint[] {
  if (merged === undefined || merged.ids.length === 0) return [lastId]
  return Array.from(distancesOf(merged.ids), (distance) => merged.firstId + BigInt(distance))
}
