import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { EventLogOptions } from '@goethe/core'
import { type SharedLog, openSharedLog } from '@goethe/shared'
import { filesIn } from './files.js'
import type { Replaceable, Way, WayOptions } from './way.js'

/** Several logs share a directory. Owners close in the middle of calls, and the others race to take over. */
export class SharedWay implements Way {
  readonly isRemote = true
  readonly reordersResponses = true
  readonly disconnectCodes = ['GOETHE_CANCELLED'] as const
  log!: SharedLog
  readonly #directory = mkdtempSync(join(tmpdir(), 'goethe-model-'))
  readonly #logs = new Set<SharedLog>()
  #logOptions!: EventLogOptions

  constructor(private readonly options: WayOptions) {}

  get replaceable(): Replaceable {
    return { directory: this.#directory, close: () => this.#closeLogs() }
  }

  interrupt(): Promise<void> {
    return this.log.isOwner ? this.log.close() : this.disconnect()
  }

  /** One owner after the other closes, until the caller has taken over. A newcomer may win too. */
  async disconnect(): Promise<void> {
    for (let left = this.options.random.int(1, 3); left > 0; left--) {
      const owner = await this.#owner()
      if (owner === this.log) return
      this.#logs.delete(owner)
      await Promise.all([owner.close(), this.options.random.chance(0.5) && this.#join()])
    }
  }

  async storedBytes(): Promise<[string, Buffer][]> {
    return filesIn(this.#directory)
  }

  async reopen(how?: 'empty'): Promise<void> {
    const { random, logOptions } = this.options
    await (how === 'empty' ? this.close() : this.#closeLogs())
    this.#logOptions = logOptions()
    for (let count = random.int(2, 4); count > 0; count--) this.log = await this.#join()
    if (random.chance(0.15)) this.log = await this.#owner()
  }

  async close(): Promise<void> {
    await this.#closeLogs()
    rmSync(this.#directory, { recursive: true, force: true })
  }

  async #join(): Promise<SharedLog> {
    const log = await openSharedLog(this.#directory, this.#logOptions)
    this.#logs.add(log)
    return log
  }

  async #owner(): Promise<SharedLog> {
    for (; ; await setTimeout(1)) {
      const owner = [...this.#logs].find(({ isOwner }) => isOwner)
      if (owner !== undefined) return owner
    }
  }

  /** The owner closes last, so that nobody takes over. */
  async #closeLogs(): Promise<void> {
    const logs = [...this.#logs].sort((one, other) => Number(one.isOwner) - Number(other.isOwner))
    this.#logs.clear()
    for (const log of logs) await log.close()
  }
}
