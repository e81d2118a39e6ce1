import type { BlockRange } from '../../contract/format/block-range.js'
import { blockCostBytes, smallStepBytes } from './tuning.js'

/**
 * Tells how many entries the next step of a scan reads. A reader may stop at any event, so a step costs at most twice
 * as much as all steps before it. With a limit, it also takes only the entries that the missing events probably fill.
 */
export class StepSize {
  next: number
  #missing: number
  #spentBytes = 0

  /** `needed` is the number of events after which the reader probably stops. */
  constructor(first: number, needed = Infinity) {
    this.next = first
    this.#missing = needed
  }

  /** Takes note of a step that cost as much as a read of so many bytes. */
  note(entries: number, bytes: number): void {
    if (bytes === 0) return
    this.#spentBytes += bytes
    this.next = Math.ceil((entries * Math.max(2 * this.#spentBytes, smallStepBytes)) / bytes)
  }

  /** Takes note of a step that has read one block for each range. */
  noteBlocks(ranges: readonly BlockRange[]): void {
    let bytes = 0
    let events = 0
    for (const { block, count } of ranges) {
      bytes += blockCostBytes + block.bytes.length
      events += block.count
      this.#missing -= count
    }
    this.note(ranges.length, bytes)
    if (this.#missing > 0 && events > 0)
      this.next = Math.min(this.next, Math.ceil((this.#missing * ranges.length) / events))
  }
}
