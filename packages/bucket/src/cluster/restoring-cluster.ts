/**
 * Restores a bucket into a cluster that has no log. The leader downloads the links, which are the bucket's numbered
 * uploads, and replicates their changes. A mark in the store keeps every member from opening the log, and tells the
 * next leader where to continue.
 */
import {
  type JournalOperation,
  type LeaderJournal,
  formatKey,
  replicatedFormatEntry,
  restoreMarkKey,
  writtenOncePrefixes,
} from '@goethe/core/internal/level'
import { differences } from '../directory/differences.js'
import { isErasureEnd, fullErasure } from '../directory/log-directory.js'
import { type Operation, textOfKey } from '../format/changes.js'
import type { Reached, Target } from '../reading/chain-reader.js'
import { isOfLog, snapshotOfLog } from './log-entries.js'

const markKey = Buffer.from(restoreMarkKey)
/** A journal entry must fit into a message between members. */
const entryBytesMax = 1024 * 1024

export class RestoringCluster implements Target {
  readonly #journal: LeaderJournal
  readonly #gatherBytes: number
  /** Small links share a journal entry, because each entry waits for the disks of all members. */
  #gathered = new Map<string, JournalOperation>()
  #bytes = 0
  #reached: Reached | undefined
  #isGathering = true

  constructor(journal: LeaderJournal, objectBytes: number) {
    this.#journal = journal
    this.#gatherBytes = Math.min(objectBytes, entryBytesMax)
  }

  /** Resolves with undefined if no restore is in progress. `reached` is the last link that the store has in full. */
  async mark(): Promise<{ reached?: Reached } | undefined> {
    const value = await this.#journal.get(markKey)
    return value && (JSON.parse(Buffer.from(value).toString()) as { reached?: Reached })
  }

  async load(): Promise<Reached | undefined> {
    return (this.#reached = (await this.mark())?.reached)
  }

  /** An empty cluster cannot have written any link. */
  adopts(): boolean {
    return false
  }

  /** If the leader stops within a link, the next one applies all of it again. */
  async apply(operations: readonly Operation[], reached: Reached): Promise<void> {
    await this.#add(
      operations.map((one) => {
        // `replaces` tells the store that a key may have a large value already, as after an interrupted attempt.
        const name = textOfKey(one.key)
        return { ...one, replaces: writtenOncePrefixes.some((prefix) => name.startsWith(prefix)) }
      }),
    )
    this.#reached = reached
    if (!this.#isGathering) await this.#write()
  }

  /** Makes the store equal to a checkpoint, which is a full copy of the log. The mark names no link until the end. */
  async replace(
    parts: AsyncIterable<readonly Operation[]>,
    reached: Reached | undefined,
  ): Promise<void> {
    this.#reached = undefined
    await this.#write()
    const snapshot = await snapshotOfLog(this.#journal)
    try {
      // The erasures between two checkpoints are unknown, so the log must erase all old bytes.
      if (await hasEntries(snapshot.entries())) await this.#add([fullErasure()])
      for await (const some of differences(snapshot.entries(), parts)) await this.#add(some)
    } finally {
      await snapshot.close()
    }
    this.#reached = reached
    await this.#write()
  }

  /** Writes what was gathered. From now on each link is in the store when `apply` resolves. */
  async settle(): Promise<void> {
    this.#isGathering = false
    if (this.#gathered.size > 0) await this.#write()
  }

  async finish(): Promise<void> {
    if ((await this.mark()) !== undefined)
      await this.#journal.write([{ type: 'del', key: markKey }])
  }

  async #add(operations: readonly JournalOperation[]): Promise<void> {
    for (const operation of operations) {
      // Each store ends a pending erasure itself, once its own files are clean. The cluster's own keys stay, too.
      if (isErasureEnd(operation) || !isOfLog(operation.key)) continue
      const bytes =
        2 * operation.key.length + (operation.type === 'put' ? operation.value.length : 0)
      if (this.#bytes > 0 && this.#bytes + bytes > this.#gatherBytes) await this.#write()
      const name = textOfKey(operation.key)
      // The format entry lists the log's features. Those that belong to one directory must not reach the members.
      const isFormat = name === formatKey && operation.type === 'put'
      this.#gathered.set(
        name,
        isFormat ? { ...operation, value: replicatedFormatEntry(operation.value) } : operation,
      )
      this.#bytes += bytes
    }
  }

  async #write(): Promise<void> {
    const value = Buffer.from(JSON.stringify({ reached: this.#reached }))
    const batch = [...this.#gathered.values(), { type: 'put', key: markKey, value } as const]
    this.#gathered = new Map()
    this.#bytes = 0
    await this.#journal.write(batch)
  }
}

async function hasEntries(pages: AsyncIterable<readonly unknown[]>): Promise<boolean> {
  for await (const page of pages) if (page.length > 0) return true
  return false
}
