import { AbstractSnapshot } from 'abstract-level'
import type { LevelView } from '../leveldb/level-view.js'
import { type Later, closeLater, later } from '../system/later.js'

/** A snapshot of LevelDB that also keeps the segments to which it points. */
export class SegmentSnapshot extends AbstractSnapshot {
  /** A promise while LevelDB lacks earlier writes. */
  readonly below: Later<LevelView>
  readonly #leave: () => void

  constructor(options: object, below: Later<LevelView>, leave: () => void) {
    // The declaration lacks the options, which name the owner of the snapshot.
    super(...([options] as unknown as []))
    this.below = later(below)
    this.#leave = leave
  }

  async _close(): Promise<void> {
    this.#leave()
    await closeLater(this.below)
  }
}
