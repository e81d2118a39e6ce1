/** The directory of a server. After a failure, the server opens only the directory that it has started with. */
import { PinnedDirectory } from '@goethe/store'

export class DataDirectory {
  readonly #configured: string
  #pinned: PinnedDirectory | undefined

  constructor(configured: string) {
    this.#configured = configured
  }

  /** After the first opening, it has no links. */
  get path(): string {
    return this.#pinned?.path ?? this.#configured
  }

  /** Rejects with GOETHE_WRITE_FAILED, and does not call `open`, while the path leads to another directory. */
  async open<Opened extends { close(): Promise<void> }>(
    open: (path: string, isFirst: boolean) => Promise<Opened>,
  ): Promise<Opened> {
    this.#pinned?.check()
    const opened = await open(this.path, this.#pinned === undefined)
    try {
      this.#pinned ??= new PinnedDirectory(this.#configured)
      this.#pinned.check()
      return opened
    } catch (error) {
      await opened.close().catch(() => undefined)
      throw error
    }
  }

  /** True while the path leads to another directory, or to none. */
  get isReplaced(): boolean {
    return this.#pinned?.look() === false
  }

  close(): void {
    this.#pinned?.close()
  }
}
