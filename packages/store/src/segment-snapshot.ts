import { AbstractSnapshot } from 'abstract-level'
import { type Later, closeLater, later } from './later.js'
import { views } from './open-store.js'

/** A snapshot of LevelDB that also keeps the segments to which it points. */
export class SegmentSnapshot extends AbstractSnapshot {
  /** A promise while LevelDB lacks earlier writes. */
  readonly below: Later<AbstractSnapshot>
  readonly #leave: () => void

  constructor(options: object, below: Later<AbstractSnapshot>, leave: () => void) {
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

/** The options with which LevelDB reads. */
export async function reading(
  snapshot: AbstractSnapshot | undefined,
): Promise<typeof views & { snapshot?: AbstractSnapshot }> {
  if (snapshot === undefined) return views
  return { snapshot: await (snapshot as SegmentSnapshot).below, ...views }
}
