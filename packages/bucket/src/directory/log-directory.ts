/**
 * A log's directory as the target of downloads from a bucket. The bucket has a chain of numbered uploads, the links.
 * The directory stores an *upload position*, up to which the bucket has its writes. From that it tells whether it
 * continues the chain, or has diverged from it.
 *
 * A *turn* is the time for which one opening of the directory is the bucket's writer. It has a random token, which its
 * links carry. A position counts *groups*, the batches that the store writes to its files together.
 *
 * A *checkpoint* is a full copy of the log in the bucket. A *gap* is a range of writes that no link has, and is named
 * by the number of the link after it. A write with `replaces` tells the store that the key may have had a large value.
 */
import { randomUUID } from 'node:crypto'
import { GoetheError } from '@goethe/core'
import {
  isPackKey,
  isPendingErasureKey,
  logIdKey,
  logIdOfEntry,
  packPrefixes,
  pendingErasureOfAll,
} from '@goethe/core/internal/level'
import type { UploadPosition, Position, Turn, WriteOperation } from '@goethe/store'
import { type Operation, textOfKey } from '../format/changes.js'
import type { Link } from '../format/link.js'
import { unusable } from '../objects/object-store.js'
import type { Reached, Target } from '../reading/chain-reader.js'
import type { Shipped } from '../writing/source.js'
import type { BucketLevel } from './bucket-level.js'
import { type Difference, differences } from './differences.js'
import { bucketError } from '../objects/bucket-error.js'

/** What the directory remembers in its upload position. */
export interface Note extends Shipped {
  readonly url: string
  /** True while a checkpoint, which is a full copy, has replaced only some of the entries. */
  readonly isMixed?: boolean
}

const turnsMax = 8

/** An open replica takes a checkpoint in one batch, of at most this size. */
const liveBytesMax = 256 * 1024 * 1024

export class LogDirectory implements Target {
  readonly upload: UploadPosition
  /** True once a log reads from the database. */
  isLive = false
  /** True if the directory has writes that only a checkpoint can give to the bucket. */
  needsCheckpoint = false
  /** The bucket has the directory's own writes up to here. */
  position!: Position
  readonly #level: BucketLevel
  readonly #url: string
  #logId: string | undefined
  /** True once it is certain that the bucket has all writes of the directory. */
  #isFollowing = false
  #mayHavePacks = true

  constructor(level: BucketLevel, url: string) {
    this.#level = level
    this.#url = url
    this.upload = level.uploadPosition()
  }

  get note(): Note | undefined {
    return this.upload.state?.note as Note | undefined
  }

  async logId(): Promise<string | undefined> {
    const value = this.#logId ? undefined : await this.#level.get(Buffer.from(logIdKey))
    return (this.#logId ??= value && logIdOfEntry(value))
  }

  /** Sets the first upload position. With `isIncomplete`, no log opens the directory before `remember`. */
  async join(isIncomplete: boolean): Promise<void> {
    const needsCheckpoint = !isIncomplete && (await this.logId()) !== undefined
    const note: Note = { url: this.#url, reached: undefined, needsCheckpoint }
    await this.upload.take(note, isIncomplete)
  }

  /** Reads the upload position. Resolves with how far the directory has followed the chain. */
  async load(): Promise<Reached | undefined> {
    const { position, isLapsed, isIncomplete } = this.upload.state!
    const { reached, needsCheckpoint, isMixed } = this.note!
    this.position = position
    // A position has lapsed if the store has given up the groups after it, so no link can ship them.
    this.needsCheckpoint = needsCheckpoint || isLapsed === true
    this.#isFollowing = isIncomplete === true
    if (isMixed) return undefined
    await this.logId()
    // Each downloaded batch stores its link as a receipt. After a crash, that may be ahead of the note; the later one
    // wins.
    const received = JSON.parse((await this.upload.receipt()) ?? 'null') as Reached | null
    if (received === null || reached === undefined) return received ?? reached
    return (received.gap - reached.gap || received.link.number - reached.link.number) > 0
      ? received
      : reached
  }

  /** Stores how far the directory has come, which ends a restore. */
  async remember(reached: Reached | undefined, turns = this.upload.state!.turns): Promise<void> {
    if (this.#isFollowing) this.position = await this.upload.end()
    const { position, needsCheckpoint } = this
    const note: Note = { url: this.#url, reached, needsCheckpoint }
    await this.upload.change({ position, note, turns, isIncomplete: undefined })
  }

  /** Resolves with the token of a new turn, which is durable before any link names it. */
  async beginTurn(reached: Reached | undefined): Promise<string> {
    const token = randomUUID()
    await this.remember(reached, [...this.upload.state!.turns.slice(1 - turnsMax), { token }])
    return token
  }

  /** True if an earlier opening of this directory has written the link. */
  hasWritten(link: Link): boolean {
    const end = this.#turnOf(link)?.end
    return end !== undefined && ((link.position as Position | undefined)?.group ?? 0) <= end.group
  }

  /** True if this directory has written the link, and so need not apply it. Throws if the link is of another log. */
  adopts(link: Link): boolean {
    if (link.log !== undefined && this.#logId !== undefined && link.log !== this.#logId)
      throw this.upload.state?.isIncomplete
        ? anotherRestore(this.#level.location)
        : anotherLog(this.#url)
    if (this.#isFollowing || !this.hasWritten(link)) return false
    // Such a link has no writes. If it begins a checkpoint that this directory still owes, the reader must not load
    // that over it.
    if (link.kind !== 'data') return this.needsCheckpoint
    if (link.position === undefined) return false
    const position = link.position as Position
    if (position.group > this.position.group) this.position = position
    // A gap is a range of writes that no link has. Data follows it only when a checkpoint with them is complete.
    if (link.gap > (this.note!.reached?.gap ?? 0))
      this.needsCheckpoint = this.upload.state!.isLapsed === true
    return true
  }

  /**
   * Rejects with GOETHE_DIVERGED if the directory has writes that the bucket lacks. `link` is the next one. If the
   * directory is a copy that was taken while its writes were being shipped, that link has them.
   */
  async follow(link?: Link): Promise<void> {
    if (this.#isFollowing) return
    const covered = link?.position === undefined ? undefined : this.#turnOf(link)?.end
    const position =
      covered !== undefined && covered.group > this.position.group ? covered : this.position
    if (await this.#hasWritesAfter(position)) throw diverged(this.#level.location, this.#url)
    // Otherwise an opening that ends now would leave these writes to be shipped again, over later ones.
    await this.upload.moveToEnd()
    this.position = this.upload.state!.position
    this.#isFollowing = true
  }

  /** True if the bucket lacks no write that was acknowledged, here or by the writer of its last link. */
  async isComplete(last: Link): Promise<boolean> {
    if (last.kind !== 'released' && !last.acknowledges && !this.hasWritten(last)) return false
    return this.#isFollowing || !(await this.#hasWritesAfter(this.position))
  }

  async apply(operations: readonly Operation[], reached: Reached, link: Link): Promise<void> {
    await this.follow(link)
    const batch: WriteOperation[] = await this.#packDeletions()
    for (const operation of operations) {
      if (isErasureEnd(operation)) continue
      batch.push(
        this.upload.mayBeLarge(operation.key) ? { ...operation, replaces: true } : operation,
      )
    }
    await this.#write(batch, reached)
  }

  /**
   * Makes the directory equal to a checkpoint. Before a log is open, it writes part by part. A live replica gathers all
   * differences into one batch, so that its readers never see a mixture.
   */
  async replace(
    parts: AsyncIterable<readonly Operation[]>,
    reached: Reached | undefined,
  ): Promise<void> {
    await this.follow()
    const mixed: Note = {
      url: this.#url,
      reached: undefined,
      needsCheckpoint: false,
      isMixed: true,
    }
    if (!this.isLive) await this.upload.change({ note: mixed, isIncomplete: true })
    const snapshot = await this.upload.snapshot()
    const hasEntries = (await this.#level.keys({ limit: 1 }).all()).length > 0
    const gathered: Difference[] = hasEntries ? [fullErasure()] : []
    let bytes = 0
    try {
      for await (const some of differences(snapshot.entries(), parts)) {
        const kept = some.filter((operation) => !isErasureEnd(operation))
        if (!this.isLive) await this.#write([...gathered.splice(0), ...kept], undefined)
        for (const one of this.isLive ? kept : []) {
          // A view would keep its whole part in memory.
          gathered.push(one.type === 'put' ? { ...one, value: Buffer.from(one.value) } : one)
          bytes += one.key.length + (one.type === 'put' ? one.value.length : 0)
        }
        if (bytes <= liveBytesMax) continue
        const message = `The replica is too far behind the bucket ${this.#url}: close it and open it again`
        throw bucketError('GOETHE_LIMIT', message)
      }
    } finally {
      await snapshot.close()
    }
    this.#mayHavePacks = false
    await this.#write(gathered, reached)
    if (!this.isLive) await this.upload.change({ note: { ...mixed, isMixed: false, reached } })
  }

  async #hasWritesAfter(position: Position): Promise<boolean> {
    if (this.needsCheckpoint) return true
    // Packs stay local, so they do not count. `endOfCopies` is undefined if any other own write may follow the
    // position.
    const isShipped = ({ key }: Operation): boolean => !isPackKey(textOfKey(key))
    return (await this.upload.endOfCopies(position, (batch) => batch.some(isShipped))) === undefined
  }

  #turnOf({ writer }: Link): Turn | undefined {
    return this.upload.state!.turns.find(({ token }) => token === writer)
  }

  async #write(batch: readonly WriteOperation[], reached: Reached | undefined): Promise<void> {
    // LevelDB takes one batch while the next one is decoded.
    await this.upload.settled()
    await this.upload.write(batch, JSON.stringify(reached ?? null))
    if (!this.isLive || batch.length === 0) return
    const written = batch.map((one) => {
      const encodedValue = one.type === 'put' ? one.value : undefined
      return { type: one.type, encodedKey: one.key, encodedValue, isResult: true }
    })
    this.#level.emit('write', written)
  }

  /**
   * A pack is a compressed copy of events, which each store makes for itself. So links do not delete the packs of this
   * directory, which would then keep redacted events.
   */
  async #packDeletions(): Promise<WriteOperation[]> {
    if (!this.#mayHavePacks) return []
    const deletions: WriteOperation[] = []
    for (const start of packPrefixes) {
      const range = { gte: Buffer.from(start), lt: Buffer.from(`${start}~`) }
      for (const key of await this.#level.keys(range).all())
        if (isPackKey(textOfKey(key))) deletions.push({ type: 'del', key, replaces: true })
    }
    this.#mayHavePacks = false
    return deletions
  }
}

/** Each directory erases its own files, and only then deletes its pending erasure. */
export function isErasureEnd({ type, key }: Operation): boolean {
  return type === 'del' && isPendingErasureKey(textOfKey(key))
}

/** The erasures between two checkpoints are unknown, and may concern keys that had gone before. So the log erases all. */
export function fullErasure(): Difference {
  const [key, value] = pendingErasureOfAll()
  return { type: 'put', key, value, replaces: false }
}

export function anotherLog(url: string): GoetheError {
  return unusable(url, 'it has another log; give each log a prefix of its own')
}

export function diverged(directory: string, url: string): GoetheError {
  return bucketError(
    'GOETHE_DIVERGED',
    `The log in ${directory} may have writes that the bucket ${url} lacks, and does not continue the ` +
      "bucket's history. Both are unchanged. To keep the bucket, use an empty directory. To keep the " +
      'directory, use a new prefix',
  )
}

function anotherRestore(directory: string): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    `The directory ${directory} has an unfinished restore of another log: empty it, or use another directory`,
  )
}
