/**
 * The folder of the links that a log has read or written. Its path may lead to another one later: after the end of a
 * mount that has covered an older copy, or after a change of a link.
 */
import { readFile, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'

export class ChainFolder {
  readonly #path: string
  #identity: string | undefined
  /** The latest link that the log has seen. */
  #last: { readonly name: string; readonly bytes: Uint8Array } | undefined

  constructor(path: string) {
    this.#path = path
  }

  /** Changes when `isReplaced` accepts another inode. */
  get identity(): string | undefined {
    return this.#identity
  }

  /** Call it after `isReplaced`, for a link that was just read or written. Names sort as their numbers do. */
  async note(name: string, bytes: Uint8Array): Promise<void> {
    this.#identity ??= await this.#identify()
    if (name > (this.#last?.name ?? ''))
      this.#last = { name, bytes: Buffer.from(bytes.subarray(0, comparedBytes)) }
  }

  /** A missing folder is left to the caller. */
  async isReplaced(): Promise<boolean> {
    if (this.#last === undefined) return false
    const identity = await this.#identify().catch(() => undefined)
    if (identity === undefined || identity === this.#identity) return false
    if (!(await this.#mayContinue(this.#last))) return true
    this.#identity = identity
    return false
  }

  /** Another inode counts as the same folder after a new mount, and when an operator asks for a full copy. */
  async #mayContinue({ name, bytes }: { name: string; bytes: Uint8Array }): Promise<boolean> {
    const found = await readFile(join(this.#path, name)).catch(() => undefined)
    if (found !== undefined) return found.subarray(0, comparedBytes).equals(bytes)
    const names = await readdir(this.#path)
    // A collection may have deleted the link. The headers of later ones tell whose they are.
    return names.length === 0 || names.some((other) => other > name)
  }

  /** A new folder may get the inode of a removed one, but not its time of birth. */
  async #identify(): Promise<string> {
    const { dev, ino, birthtimeNs } = await stat(this.#path, { bigint: true })
    return `${dev}:${ino}:${birthtimeNs}`
  }
}

/** An object begins with the hash of its content. */
const comparedBytes = 64
