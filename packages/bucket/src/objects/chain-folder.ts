/**
 * Notices when the path of a `file://` bucket leads to another folder than before, as after an unmount that uncovers an
 * older copy, or after a change of a symbolic link. It watches the folder of the links, which are the log's numbered
 * uploads. It accepts another folder only if the links there continue those that the log has seen, and a call counts
 * only if it began and ended in the accepted folder.
 */
import type { BigIntStats } from 'node:fs'
import { readFile, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'

export interface SeenLink {
  readonly name: string
  readonly bytes: Uint8Array
  /** True if the call has written the link, and false if it has read it. */
  readonly isWritten: boolean
}

/** Undefined stands for a missing folder. */
export type Identity = BigIntStats | undefined

export class ChainFolder {
  readonly #path: string
  readonly #onReplaced: () => void
  #accepted: Identity
  /** The latest link that the log has seen. Names sort as their numbers do. */
  #last: SeenLink | undefined
  #hasWritten = false

  constructor(path: string, onReplaced: () => void) {
    this.#path = path
    this.#onReplaced = onReplaced
  }

  /** Resolves with the folder in which a call has to end, or with 'foreign' if the call must not begin. */
  async begin(): Promise<Identity | 'foreign'> {
    for (;;) {
      const found = await this.#identify()
      const [accepted, last] = [this.#accepted, this.#last]
      if (accepted === undefined || last === undefined) return found
      if (found === undefined || isSame(found, accepted)) return accepted
      const isProven = await this.#continues(last)
      const isStill = isSame(found, await this.#identify())
      // The proof must be about this folder, and about the link that is the last one now.
      if (!isStill || last !== this.#last || accepted !== this.#accepted) continue
      if (!isProven) return 'foreign'
      this.#accepted = found
      this.#onReplaced()
      return found
    }
  }

  /** Resolves with false if the call may have used another folder. Otherwise it notes the call's link. */
  async end(begun: Identity, link?: SeenLink): Promise<boolean> {
    const found = await this.#identify()
    // Nothing below waits, so no other call accepts a folder between the comparison and the note.
    if ([begun, this.#accepted].some((one) => one && !isSame(one, found))) return false
    if (link === undefined) return true
    if (found === undefined) return false
    this.#accepted = found
    this.#hasWritten ||= link.isWritten
    if (link.name > (this.#last?.name ?? ''))
      this.#last = { ...link, bytes: Buffer.from(link.bytes) }
    return true
  }

  /**
   * True if the folder that is now at the path may replace the accepted one: it is empty, because an operator asks for
   * a full copy, or it has the same chain of links, as after a new mount.
   */
  async #continues({ name, bytes }: SeenLink): Promise<boolean> {
    const links = (await readdir(this.#path)).filter((other) => /^\d+$/.test(other)).sort()
    const newest = links.at(-1)
    if (newest === undefined) return true
    if (links.includes(name)) return (await readFile(join(this.#path, name))).equals(bytes)
    // Garbage collection may have deleted a reader's link. For a writer, later links are those of another writer or of
    // a fork.
    if (this.#hasWritten || newest < name) return false
    const chain = chainOf(bytes)
    return chain !== undefined && chain === chainOf(await readFile(join(this.#path, newest)))
  }

  #identify(): Promise<Identity> {
    return stat(this.#path, { bigint: true }).catch(() => undefined)
  }
}

/** A new folder may get the inode of a removed one, but not its time of birth. Some systems give the ctime for that. */
function isSame(one: BigIntStats, other: Identity): boolean {
  if (one.dev !== other?.dev || one.ino !== other.ino) return false
  const lacksBirth = [one, other].every(({ birthtimeNs, ctimeNs }) => birthtimeNs === ctimeNs)
  return lacksBirth || one.birthtimeNs === other.birthtimeNs
}

/** The name of the chain is among the first fields of a link's header. */
function chainOf(link: Uint8Array): string | undefined {
  return /^[^\n]*?"chain":"([^"]+)"/.exec(Buffer.from(link.subarray(0, 1024)).toString())?.[1]
}
