/**
 * The folder of the links that a writer has written. Its path may lead to another one later: after the end of a mount
 * that has covered an older copy, or after a change of a link.
 */
import { readFile, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'

export class WrittenFolder {
  readonly #path: string
  #identity: string | undefined
  #last: { readonly name: string; readonly bytes: Uint8Array } | undefined

  constructor(path: string) {
    this.#path = path
  }

  /** Call it after `isReplaced`, for a file that was just written into the folder. */
  async noteWritten(name: string, bytes: Uint8Array): Promise<void> {
    this.#identity ??= await this.#identify()
    this.#last = { name, bytes: Buffer.from(bytes.subarray(0, comparedBytes)) }
  }

  /**
   * Another inode still counts as the same folder if it has the last link, as after a new mount. An empty folder counts
   * too: that is how an operator asks for a full copy. A missing one is left to the caller.
   */
  async isReplaced(): Promise<boolean> {
    if (this.#last === undefined) return false
    const identity = await this.#identify().catch(() => undefined)
    if (identity === undefined || identity === this.#identity) return false
    const { name, bytes } = this.#last
    const found = await readFile(join(this.#path, name)).catch(() => undefined)
    const hasLast = found?.subarray(0, comparedBytes).equals(bytes) === true
    if (!hasLast && (await readdir(this.#path)).length > 0) return true
    this.#identity = identity
    return false
  }

  async #identify(): Promise<string> {
    const { dev, ino } = await stat(this.#path, { bigint: true })
    return `${dev}:${ino}`
  }
}

/** An object begins with the hash of its content. */
const comparedBytes = 64
