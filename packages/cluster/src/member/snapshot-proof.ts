import { GoetheError } from '@goethe/core'
import type { AppliedStore } from '../applied-store.js'
import type { SnapshotChunk } from '../snapshot-source.js'

/** Keys that are read at a time. */
const keysMax = 10_000

/**
 * Proves that a database has kept a snapshot. LevelDB can lose writes without an error, for example on a full
 * disk, which shows only when it is opened again.
 */
export class SnapshotProof {
  #keys = 0
  #lsn = 0

  async *observe(chunks: AsyncIterable<SnapshotChunk>): AsyncGenerator<SnapshotChunk> {
    for await (const chunk of chunks) {
      if (chunk.type === 'end') this.#lsn = chunk.applied.lsn
      else this.#keys += chunk.entries.length
      yield chunk
    }
  }

  /** Rejects with GOETHE_WRITE_FAILED unless the reopened store has what was observed. */
  async check({ level, applied }: AppliedStore): Promise<void> {
    await using iterator = level.keys()
    while ((await iterator.nextv(keysMax)).length > 0);
    if (iterator.count === this.#keys && applied.lsn === this.#lsn) return
    throw new GoetheError(
      'GOETHE_WRITE_FAILED',
      `The disk has not kept the snapshot: it has ${iterator.count} of ${this.#keys} keys, up to entry ${applied.lsn} of ${this.#lsn}`,
    )
  }
}
