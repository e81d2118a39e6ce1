import { MemoryLevel } from 'memory-level'

/** Has an fsync like LevelDB, and records for each write whether it had to wait for it. */
export class NotingLevel extends MemoryLevel<Uint8Array, Uint8Array> {
  synced: unknown[] = []
  /** How many of these writes have ended. */
  ended = 0
  failsSyncs = false

  constructor() {
    super({ keyEncoding: 'view', valueEncoding: 'view' })
    Object.assign(this.supports, { permanence: true, createIfMissing: true })
  }

  override batch(...parameters: unknown[]): any {
    const batch = (super.batch as (...all: unknown[]) => any).apply(this, parameters)
    const write = batch.write.bind(batch)
    batch.write = async (options: { sync: boolean }) => {
      const count = this.synced.push(options.sync)
      if (options.sync && this.failsSyncs) throw new Error('The disk has failed')
      await write(options)
      this.ended = count
    }
    return batch
  }
}
