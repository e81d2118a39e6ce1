import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type SharedLog, openSharedLog } from '@goethe/shared'
import { filesIn } from './files.js'
import type { Way, WayOptions } from './way.js'

/** A log that shares its directory. The owner closes in the middle of calls, and this log takes over. */
export class SharedWay implements Way {
  readonly isRemote = true
  log!: SharedLog
  readonly #directory = mkdtempSync(join(tmpdir(), 'goethe-model-'))
  #owner: SharedLog | undefined

  constructor(private readonly options: WayOptions) {}

  async interrupt(): Promise<void> {
    await this.#owner!.close()
  }

  async storedBytes(): Promise<[string, Buffer][]> {
    return filesIn(this.#directory)
  }

  async reopen(how?: 'empty'): Promise<void> {
    await (how === 'empty' ? this.close() : this.#closeLogs())
    const options = this.options.logOptions()
    this.#owner = await openSharedLog(this.#directory, options)
    this.log = await openSharedLog(this.#directory, options)
  }

  async close(): Promise<void> {
    await this.#closeLogs()
    rmSync(this.#directory, { recursive: true, force: true })
  }

  async #closeLogs(): Promise<void> {
    await this.log?.close()
    await this.#owner?.close()
  }
}
