/**
 * Reads more topics than can be open side by side. Each pass goes through all of them, a few at a time, and keeps their
 * next events in memory. When those get too many, the pass drops the later half, and the next pass begins there.
 */
import { beyondAllIds } from '../../contract/arguments/position.js'
import { damagedRangeOf } from '../../contract/errors.js'
import type { Block } from '../../contract/format/block.js'
import type { BlockRange } from '../../contract/format/block-range.js'
import type { TopicStates } from '../state/topic-state.js'
import { RangeOrder } from './range-order.js'
import type { BlockScan } from './topic-scan.js'
import { TopicsScan, type TopicsScanOptions } from './topics-scan.js'

const topicsAtATime = 100
const rangesAtATime = 256
const heldBytesMax = 16 * 1024 * 1024

/** What a range takes in memory beyond its block. */
const rangeBytes = 256

type GatheredScanOptions = TopicsScanOptions & { readonly states: TopicStates }

export class GatheredScan implements BlockScan {
  readonly #topics: readonly string[]
  readonly #options: GatheredScanOptions
  /** Where the next pass begins; undefined after the last one. */
  #id: bigint | undefined
  #ready: BlockRange[] = []
  /** What the reader gets after `#ready`. */
  #damage: unknown
  #scan: TopicsScan | undefined
  #isClosed = false

  constructor(topics: readonly string[], options: GatheredScanOptions) {
    this.#topics = topics
    this.#options = options
    this.#id = options.id
  }

  async next(): Promise<BlockRange[]> {
    while (this.#ready.length === 0 && this.#id !== undefined && !this.#isClosed) {
      if (this.#damage !== undefined) throw this.#damage
      await this.#pass(this.#id)
    }
    return this.#ready.splice(0, rangesAtATime)
  }

  /** No iterator stays open between two passes. */
  renew(): Promise<void> {
    return Promise.resolve()
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#scan?.close()
  }

  async #pass(id: bigint): Promise<void> {
    const { states, reverse } = this.#options
    const pass = new Pass(reverse)
    for (let at = 0; at < this.#topics.length; at += topicsAtATime) {
      const names = this.#topics.slice(at, at + topicsAtATime)
      const loaded = await Promise.all(names.map((topic) => states.load(topic)))
      if (this.#isClosed) return
      const scan = (this.#scan = new TopicsScan(loaded, { ...this.#options, id }))
      try {
        while (!this.#isClosed && pass.add(await scan.next()));
      } catch (error) {
        const damaged = damagedRangeOf(error)
        if (damaged === undefined) throw error
        pass.endBefore(reverse ? damaged.lastId : damaged.firstId, error)
      } finally {
        await scan.close()
      }
    }
    this.#ready = pass.take()
    this.#id = pass.endId
    this.#damage = pass.damage
  }
}

/** The events that one pass has found so far. */
class Pass {
  /** The first id that the pass leaves out; undefined if it has all events. */
  endId: bigint | undefined
  /** The error for the damage at `endId`. */
  damage: unknown
  readonly #reverse: boolean
  #order: RangeOrder
  readonly #blocks = new Set<Block>()
  #bytes = 0

  constructor(reverse: boolean) {
    this.#reverse = reverse
    this.#order = new RangeOrder(reverse)
  }

  /** Takes ranges in the order of the read. Returns false if the pass needs none that follow them. */
  add(ranges: readonly BlockRange[]): boolean {
    for (const range of ranges) {
      if (!this.#needs(this.#startOf(range))) return false
      this.#hold(range)
      if (this.#bytes > heldBytesMax) this.#dropHalf()
    }
    return ranges.length > 0
  }

  endBefore(id: bigint, damage: unknown): void {
    if (!this.#needs(id)) return
    this.endId = id
    this.damage = damage
  }

  take(): BlockRange[] {
    return this.#order.takeBefore(this.endId ?? (this.#reverse ? 0n : beyondAllIds))
  }

  #hold(range: BlockRange): void {
    this.#order.add(range)
    this.#bytes += rangeBytes + (this.#blocks.has(range.block) ? 0 : range.block.bytes.length)
    this.#blocks.add(range.block)
  }

  #dropHalf(): void {
    const ranges = this.take()
    this.#order = new RangeOrder(this.#reverse)
    this.#blocks.clear()
    this.#bytes = 0
    for (const range of ranges) {
      if (this.#bytes > heldBytesMax / 2) return this.endBefore(this.#startOf(range), undefined)
      this.#hold(range)
    }
  }

  #needs(id: bigint): boolean {
    return this.endId === undefined || (this.#reverse ? id > this.endId : id < this.endId)
  }

  #startOf(range: BlockRange): bigint {
    return this.#reverse ? range.lastId : range.firstId
  }
}
