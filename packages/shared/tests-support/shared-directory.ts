import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
// An owner would load this within the deadline of a call, which takes long from the sources.
import '@goethe/server'
import { type SharedLog, type SharedLogOptions, openSharedLog } from '../src/index.js'

/** A temporary directory. Each log that a test opens there stands for a process. */
export class SharedDirectory implements AsyncDisposable {
  readonly path: string
  readonly #folder: string
  readonly #logs: SharedLog[] = []

  private constructor(folder: string, name: string) {
    this.#folder = folder
    this.path = join(folder, name)
  }

  static async create(name = 'log'): Promise<SharedDirectory> {
    return new SharedDirectory(await mkdtemp(join(tmpdir(), 'goethe-')), name)
  }

  async open(options?: SharedLogOptions): Promise<SharedLog> {
    const log = await openSharedLog(this.path, options)
    this.#logs.push(log)
    return log
  }

  /** Closes the latest log first, so that none takes over. */
  async closeAll(): Promise<void> {
    for (const log of this.#logs.splice(0).reverse()) await log.close()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.closeAll()
    await rm(this.#folder, { recursive: true, force: true, maxRetries: 3 })
  }
}
