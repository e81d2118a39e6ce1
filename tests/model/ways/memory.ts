import { EventLog } from '@goethe/core'
import { UnsteadyLevel } from '../../../packages/core/tests-support/unsteady-level.js'
import type { Way, WayOptions } from './way.js'

/** Lets the log make packs, in which a search still finds the secrets. */
class PackingLevel extends UnsteadyLevel {
  compress = async (bytes: Uint8Array): Promise<Uint8Array> => new Uint8Array(bytes)
  uncompress = this.compress
}

/** An embedded log in memory. It crashes or closes in the middle of calls. */
export class MemoryWay implements Way {
  readonly isRepeatable = true
  log!: EventLog
  #level!: PackingLevel

  constructor(private readonly options: WayOptions) {}

  get embedded(): EventLog {
    return this.log
  }

  async interrupt(): Promise<void> {
    if (this.options.random.chance(0.7)) this.crash()
    await this.log.close()
  }

  /** The store keeps what it has now, whatever the log still tries. */
  crash(): void {
    this.#level.isBroken = true
  }

  async storedBytes(): Promise<[string, Buffer][]> {
    if (this.#level.status !== 'open') return []
    return [['the store', Buffer.concat((await this.#level.iterator().all()).flat())]]
  }

  async reopen(how?: 'empty'): Promise<void> {
    await this.close()
    if (how === 'empty')
      this.#level = this.options.situations.watch(new PackingLevel(this.options.random))
    this.#level.isBroken = false
    this.log = await EventLog.open(this.#level, this.options.logOptions())
  }

  async close(): Promise<void> {
    await this.log?.close()
  }
}
