/**
 * The lock that trims, merges and redactions share, because they change stored blocks and commits. Each holds it for
 * one *step*: to read, plan and write one batch. A *turn* is one holding of the lock, which several short searches of
 * retention can share.
 */
import type { StoreOperation } from '../../store/store.js'
import { replacing } from '../../store/database.js'
import { Serial } from '../../../contract/support/serial.js'
import { deletesPerBatch } from '../tuning.js'

/** A search of retention costs about as much as so many blocks, apart from those that it scans. */
const blocksPerSearch = 8

/** What is left of a turn that searches share. A search subtracts the blocks that it scans. */
export interface Turn {
  blocksLeft: number
}

/**
 * Lets one step run at a time. Appends change no stored block. So a step can read and plan while they go on, and
 * needs the committer only for its write.
 */
export class Rewrites {
  readonly #steps = new Serial()
  /** The first one is running, or waits for its turn. */
  readonly #bulk: ((turn: Turn) => Promise<void>)[] = []

  run<Result>(step: () => Promise<Result>): Promise<Result> {
    return this.#steps.run(step)
  }

  /** For retention and long trims. Their steps queue up among themselves, so that another step waits for only one of them. */
  runInBulk<Result>(step: () => Promise<Result>): Promise<Result> {
    return this.search((turn) => {
      turn.blocksLeft = 0
      return step()
    })
  }

  /** As `runInBulk`, but short searches share a turn. Otherwise retention would wait for another step for each topic. */
  search<Result>(find: (turn: Turn) => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const run = async (turn: Turn): Promise<Result> => find(turn)
      if (this.#bulk.push((turn) => run(turn).then(resolve, reject)) === 1) this.#queueTurn()
    })
  }

  #queueTurn(): void {
    void this.#steps.run(async () => {
      const turn = { blocksLeft: deletesPerBatch }
      do {
        await this.#bulk[0]!(turn)
        this.#bulk.shift()
        turn.blocksLeft -= blocksPerSearch
      } while (this.#bulk.length > 0 && turn.blocksLeft > 0)
      if (this.#bulk.length > 0) this.#queueTurn()
    })
  }
}

/** Tells a store with segments that the space of the old block is free. */
export function replaceBlock(key: Uint8Array, value: Uint8Array): StoreOperation {
  return { type: 'put', key, value, options: replacing }
}
