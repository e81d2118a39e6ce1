import type { BlockRange } from '../../contract/format/block-range.js'
import type { BlockScan } from './topic-scan.js'
import type { Renewal } from './renewal.js'

/** Shows each step of a scan to an observer before the reader gets it. */
export class ObservedScan implements BlockScan {
  readonly #scan: BlockScan
  readonly #observe: (ranges: readonly BlockRange[]) => void

  constructor(scan: BlockScan, observe: (ranges: readonly BlockRange[]) => void) {
    this.#scan = scan
    this.#observe = observe
  }

  async next(): Promise<BlockRange[]> {
    const ranges = await this.#scan.next()
    this.#observe(ranges)
    return ranges
  }

  get mayTear(): boolean {
    return this.#scan.mayTear === true
  }

  get isFinished(): boolean {
    return this.#scan.isFinished === true
  }

  async renew(renewal: Renewal): Promise<void> {
    await this.#scan.renew(renewal)
  }

  close(): Promise<void> {
    return this.#scan.close()
  }
}
