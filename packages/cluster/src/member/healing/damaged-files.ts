/**
 * The files of a member that were too damaged to open. They wait in `damaged/`, while the member starts as a new
 * store, which counts for nothing until it has every committed entry (rule 13 in docs/internals/replication.md).
 */
import { existsSync } from 'node:fs'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { privateDirectoryMode, replaceFile, syncDirectory } from '@goethe/store'
import { readMeta } from '../../journal/journal-meta.js'
import { nodeDisk } from '../../disk/node-disk.js'
import { type DurableFacts, noFacts } from '../../replica/durable-facts.js'
import type { ReplicaStatus } from '../../replica/status.js'
import { ownDirectory } from '../owned-directory.js'
import { removeFolder } from '../remove-folder.js'

const folderName = 'damaged'
/** The name of the folder until everything has been moved into it. */
const begunName = 'damaged.new'
const reasonName = '.reason'
const movedFolders = ['store', 'incoming', 'outgoing', 'journal']

type MemberStatus = Pick<ReplicaStatus, 'caughtUp' | 'clusterId' | 'recovery'>

export class DamagedFiles {
  #isGone = false

  private constructor(
    readonly path: string,
    private readonly reason: string,
    private readonly facts: DurableFacts,
  ) {}

  /** Finds files that were set aside, and completes a move that a crash has interrupted. */
  static async find(directory: string): Promise<DamagedFiles | undefined> {
    if (existsSync(join(directory, begunName))) await move(directory)
    return existsSync(join(directory, folderName)) ? DamagedFiles.#read(directory) : undefined
  }

  static async setAside(directory: string, reason: string): Promise<DamagedFiles> {
    await move(directory, reason)
    return DamagedFiles.#read(directory)
  }

  static async #read(directory: string): Promise<DamagedFiles> {
    const path = join(directory, folderName)
    const reason = await readFile(join(path, reasonName), 'utf8').catch(() => '')
    return new DamagedFiles(path, reason || 'see the log of an earlier start', await factsIn(path))
  }

  /** Says what happens to the files, as a clause; undefined once they are gone. */
  describe(status: MemberStatus): string | undefined {
    if (this.#isGone) return undefined
    const next = this.#mayHaveMore(status)
      ? 'they may have events that the cluster has lost since: save these with `goethe repair`, and remove the folder'
      : 'it removes them once it has everything from the leader; if no sound member is left, `goethe repair` saves what is intact'
    return `it has moved its damaged files to ${this.path} (${this.reason}); ${next}`
  }

  /** Removes the files once the new store has all that they had, and notices if an operator has done so. */
  async removeIfReplaced(status: MemberStatus): Promise<void> {
    if (this.#isGone) return
    if (status.caughtUp && !this.#mayHaveMore(status)) await removeFolder(this.path)
    this.#isGone = !existsSync(this.path)
  }

  /**
   * True if the files may have events that the cluster lacks: they are of another cluster, or precede a forced
   * recovery.
   */
  #mayHaveMore({ clusterId, recovery }: MemberStatus): boolean {
    const isOther = clusterId !== undefined && clusterId !== (this.facts.clusterId ?? clusterId)
    return isOther || (recovery?.epoch ?? 0) > this.facts.seenEpoch
  }
}

/** The facts in a member's directory; none if they cannot be read. */
export async function factsIn(directory: string): Promise<DurableFacts> {
  try {
    const disk = await nodeDisk(join(directory, 'journal'))
    return (await readMeta(disk, { storeId: '', isInStore: true })).meta.facts
  } catch {
    return noFacts
  }
}

async function move(directory: string, reason?: string): Promise<void> {
  const lock = ownDirectory(directory)
  try {
    const begun = join(directory, begunName)
    await mkdir(begun, { recursive: true, mode: privateDirectoryMode })
    await syncDirectory(directory)
    if (reason !== undefined) await writeFile(join(begun, reasonName), reason)
    for (const folder of movedFolders) {
      if (existsSync(join(directory, folder)))
        await replaceFile(join(directory, folder), join(begun, folder))
    }
    await syncDirectory(begun)
    await syncDirectory(directory)
    await replaceFile(begun, join(directory, folderName))
    await syncDirectory(directory)
  } finally {
    lock.release()
  }
}
