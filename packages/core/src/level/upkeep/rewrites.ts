/** What trims, merges and redactions share: they change blocks and commits that are stored. */
import type { StoreOperation } from '../store/store.js'
import { replacing } from '../store/database.js'
import { Serial } from '../../contract/support/serial.js'

/**
 * Lets one step run at a time. Appends change no stored block. So a step can read and plan while they go on, and
 * needs the committer only for its write.
 */
export class Rewrites {
  readonly #steps = new Serial()
  readonly #bulk = new Serial()

  run<Result>(step: () => Promise<Result>): Promise<Result> {
    return this.#steps.run(step)
  }

  /** For retention and long trims. Their steps queue up among themselves, so that another step waits for only one of them. */
  runInBulk<Result>(step: () => Promise<Result>): Promise<Result> {
    return this.#bulk.run(() => this.#steps.run(step))
  }
}

/** Tells a store with segments that the space of the old block is free. */
export function replaceBlock(key: Uint8Array, value: Uint8Array): StoreOperation {
  return { type: 'put', key, value, options: replacing }
}
