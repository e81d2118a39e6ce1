/** The plugin that joins small entries of the store in the background. It changes no result, but keeps reads fast. */
import type { Plugin } from '../../log-lifecycle.js'
import type { PlainLog } from '../../plain-log.js'
import type { LogMeta } from '../../store/meta.js'
import { BlockMerges } from './block-merges.js'
import { LabelMerges } from './label-merges.js'
import { Packs } from './packs.js'
import { Rewrites } from './rewrites.js'
import { TimeMerges } from './time-merges.js'

export class Merges implements Plugin {
  /** Trims and redactions take this lock too. */
  readonly rewrites = new Rewrites()
  readonly packs: Packs
  readonly times: TimeMerges
  readonly #labels: LabelMerges
  readonly #blocks: BlockMerges

  constructor({ state, writing, hooks, emitter }: PlainLog, { mergedThroughId }: LogMeta) {
    const { store, format, states, times, labels, clock, intervalNs } = state
    const { committer } = writing
    const job = { store, format, clock, committer, onError: emitter.reportError }
    const rewriting = { ...job, rewrites: this.rewrites }
    this.#labels = new LabelMerges({ ...job, index: labels })
    this.packs = new Packs(rewriting)
    this.times = new TimeMerges({ ...rewriting, states, times, intervalNs })
    this.#blocks = new BlockMerges({
      ...rewriting,
      onStep: (throughId) => this.packs.noteMerged(throughId),
      intervalNs,
      throughId: mergedThroughId,
    })
    hooks.newBlocks.add((count) => {
      this.packs.noteBlocks()
      this.#blocks.noteBlocks(count)
    })
  }

  start(): void {
    this.#labels.start()
    this.#blocks.start()
    this.times.start()
  }

  async stop(): Promise<void> {
    await this.#labels.close()
    await this.#blocks.close()
    await this.times.close()
    await this.packs.close()
  }
}
