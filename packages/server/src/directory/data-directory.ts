/** The directory of a server. After a failure, the server opens only the files that it has had before. */
import { join } from 'node:path'
import { LostFiles, PinnedDirectory, absolutePath } from '@goethe/store'

export class DataDirectory {
  /** See `absolutePath`. */
  readonly path: string
  /** Notices if the path leads to another directory than at the first opening. */
  #pinned: PinnedDirectory | undefined
  /** Notices if the log's files were removed or replaced while it was open. */
  #lost: LostFiles | undefined

  constructor(configured: string) {
    this.path = absolutePath(configured)
  }

  /** Rejects with GOETHE_WRITE_FAILED, and does not call `open`, while the path leads to other files. */
  async open<Opened extends { close(): Promise<void> }>(
    open: (path: string, isFirst: boolean) => Promise<Opened>,
  ): Promise<Opened> {
    this.#pinned?.check()
    this.#lost?.expectBack()
    const opened = await open(this.path, this.#pinned === undefined)
    try {
      this.#pinned ??= new PinnedDirectory(this.path)
      // A member has its log in `store`.
      const store = join(this.path, 'store')
      this.#lost ??= new LostFiles(this.path, store, absolutePath(store))
      this.#pinned.check()
      return opened
    } catch (error) {
      await opened.close().catch(() => undefined)
      throw error
    }
  }

  /** True while the path leads to other files, or to none. */
  get isReplaced(): boolean {
    return this.#pinned?.look() === false || this.#lost?.areAway === true
  }

  close(): void {
    this.#pinned?.close()
    this.#lost?.close()
  }
}
