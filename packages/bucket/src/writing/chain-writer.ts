/**
 * Adds links, which are numbered uploads, to the bucket's chain, one at a time. Each is a conditional write that fails
 * if its number is taken. That is how a writer learns that another one has replaced it.
 *
 * A writer begins with a link of the kind 'claim', and ends with 'released'. Only 'data' links have changes. A
 * *checkpoint* is a full copy of the log as of one link, and a *collection* deletes the objects before a checkpoint.
 * A *gap* is a range of writes that no link has, so that only a checkpoint can supply them.
 */
import { randomUUID } from 'node:crypto'
import type { GoetheError } from '@goethe/core'
import { Serial } from '@goethe/core/internal/support'
import {
  type Link,
  type LinkHeader,
  decodeLink,
  encodeRoll,
  idleSinceOf,
  noBody,
  seal,
} from '../format/link.js'
import { names } from '../format/names.js'
import { skewMsMax } from '../objects/bucket-time.js'
import type { Bucket } from '../objects/bucket.js'
import type { Reached } from '../reading/chain-reader.js'
import { bucketError } from '../objects/bucket-error.js'

/**
 * A link before it has a number. `position` tells how far the chain has the writes of its source. `answers` is the id
 * of another process's request to become the writer.
 */
export interface Draft extends Pick<LinkHeader, 'kind' | 'position' | 'answers'> {
  /** Default: now. */
  readonly time?: number
  readonly content?: { readonly body: Buffer; readonly bytes: number }
  /** True if writes are missing before this link. */
  readonly opensGap?: boolean
  /** Also called if `append` has rejected, and a later call stores the link. */
  onStored?(): void
}

/** A request costs a restore about as much time as these bytes. */
const linkWeight = 4096
/** A larger link goes into no roll. */
const rolledBytesMax = 16 * 1024
const requestMsMax = 20_000

export class ChainWriter {
  readonly token: string
  reached: Reached | undefined
  logId: string | undefined
  // Each link carries these five in its header.
  /** The cost of restoring the links since the last checkpoint: their bytes, and `linkWeight` for each. */
  weight: number
  /** The links so far have all writes that were acknowledged before this time. */
  since: number
  /** The number of the checkpoint before which a collection has deleted the objects. */
  collected: number
  /** How many writers in a row have ended before their checkpoint or collection did. */
  unfinished: number
  /** True if the log acknowledges a write only when the chain has it. */
  acknowledges = false
  /** The link with which this writer has begun. */
  claim: { readonly number: number; readonly bytes: Buffer } | undefined
  /** True once the bucket has the last link of this writer. */
  hasEnded = false
  /** True once the prefix has a chain that lacks this writer's links. */
  isOrphaned = false
  /** Gets each roll, which is a copy of consecutive small links in one object. */
  onRoll: (name: string, bytes: Buffer) => void = () => undefined
  /** Gives a position to the links that have none. */
  positionOf: ((draft: Draft, last: Link | undefined) => unknown) | undefined
  /** Returns the time from which on others may have acknowledged writes. No link advances `since` beyond it. */
  knownUntil: (() => number) | undefined
  readonly #bucket: Bucket
  readonly #rollLinks: number
  readonly #lock = new Serial()
  /** A link that the bucket may have. No other bytes may get its number. */
  #pending: { link: Link; bytes: Buffer; draft: Draft; wasSent?: true } | undefined
  /** The links for the next roll. */
  #smallLinks: Buffer[] = []

  constructor(bucket: Bucket, token: string, reached: Reached | undefined, rollLinks: number) {
    this.#bucket = bucket
    this.token = token
    this.reached = reached
    this.logId = reached?.link.log
    this.weight = reached?.link.weight ?? 0
    this.collected = reached?.link.collected ?? 0
    this.unfinished = reached?.link.unfinished ?? 0
    // An idle writer has advanced `since` without knowing of the writes that this one may bring.
    // `idleSinceOf` is the value from before that: the `since` of the last link with changes.
    const last = reached?.link
    this.since = last ? Math.min(last.since ?? last.time, idleSinceOf(last)) : 0
    this.#rollLinks = rollLinks
  }

  /** Rejects with GOETHE_FENCED if another writer has taken the number. */
  append(draft: Draft): Promise<Link> {
    return this.#lock.run(async () => {
      await this.#send()
      if (this.hasEnded) throw bucketError('GOETHE_CLOSED', 'The log has released its bucket')
      const { kind, position, answers, content, opensGap } = draft
      const last = this.reached?.link
      const now = this.#bucket.now()
      // Times do not go back along the chain, unless the last one is further ahead than two clocks may differ.
      const earliest = last !== undefined && last.time <= now + skewMsMax ? last.time : 0
      const time = Math.max(Math.min(draft.time ?? now, now), earliest)
      const number = (last?.number ?? 0) + 1
      if (content !== undefined) this.weight += content.bytes + linkWeight
      const known = Math.max(this.knownUntil?.() ?? Infinity, last?.since ?? last?.time ?? 0)
      const header: LinkHeader = {
        number,
        kind,
        chain: last?.chain ?? randomUUID(),
        log: this.logId,
        writer: this.token,
        time,
        since: this.acknowledges ? time : Math.min(this.since, known, time),
        idleSince: content === undefined ? last && idleSinceOf(last) : undefined,
        acknowledges: this.acknowledges || undefined,
        previous: last?.hash ?? '',
        gap: opensGap ? number : (last?.gap ?? 0),
        weight: this.weight,
        position: position ?? this.positionOf?.(draft, last),
        answers,
        collected: this.collected || undefined,
        unfinished: this.unfinished || undefined,
      }
      const { bytes, hash } = seal(header, content?.body ?? noBody)
      const link = { ...header, hash }
      this.#pending = { link, bytes, draft }
      await this.#send()
      return link
    })
  }

  /** Appends the last link of this writer. It may be called again after it has rejected. */
  async end(answers?: string): Promise<void> {
    await this.settle()
    if (this.hasEnded) return
    await this.append({ kind: 'released', answers, onStored: () => (this.hasEnded = true) })
  }

  /**
   * Rejects with GOETHE_FENCED if another writer had claimed the chain before the call. That claim has the number
   * behind this writer's last link, and no collection deletes it.
   */
  async checkTurn(objects: Pick<Bucket, 'get'> = this.#bucket): Promise<void> {
    const own = [this.reached!.link, ...(this.#pending ? [this.#pending.link] : [])]
    const found = await Promise.all(own.map(({ number }) => this.#get(number + 1, objects)))
    for (const [at, next] of found.entries()) {
      // A late claim may take a number that this writer has collected meanwhile.
      if (
        next === undefined ||
        next.writer === this.token ||
        next.number <= this.reached!.link.number
      )
        continue
      // If the other link does not follow this writer's, the chain lacks this writer's links.
      throw this.fence(next.previous !== own[at]!.hash)
    }
  }

  /**
   * Uploads a roll or a part of a checkpoint, unless this writer was replaced. Its successor may have purged these
   * events, so the bucket calls `checkTurn` before each attempt and at the end, and deletes the object if it is fenced.
   */
  createCopy(name: string, bytes: Uint8Array): Promise<boolean> {
    const bucket = this.#bucket
    return bucket.createCopy(name, bytes, () => this.checkTurn(bucket.once(requestMsMax)))
  }

  /** Returns the error that stops this writer. */
  fence(isOrphaned: boolean): GoetheError {
    this.isOrphaned ||= isOrphaned
    const lack = isOrphaned
      ? '. The bucket lacks its events: give this directory a new prefix'
      : '. Use that writer'
    return bucketError(
      'GOETHE_FENCED',
      `Another writer has taken over the bucket ${this.#bucket.url}, so this log takes no more writes${lack}`,
    )
  }

  /** Repeats the upload of a link whose outcome is unknown, if there is one. */
  settle(): Promise<void> {
    return this.#lock.run(() => this.#send())
  }

  async #send(): Promise<void> {
    if (this.#pending === undefined) return
    const pending = this.#pending
    const { link, bytes, draft } = pending
    // A successor may have taken the link and purged it. Another attempt would bring its events back.
    const wasStored = async (): Promise<boolean> => {
      const next =
        pending.wasSent && (await this.#get(link.number + 1, this.#bucket.once(requestMsMax)))
      pending.wasSent = true
      return next?.previous === link.hash
    }
    if (!(await this.#bucket.create(names.link(link.number), bytes, wasStored))) {
      const other = await this.#get(link.number).catch(() => undefined)
      throw this.fence(other !== undefined && other.previous !== link.previous)
    }
    this.#pending = undefined
    this.claim ??= { number: link.number, bytes }
    this.reached = { link, gap: link.kind === 'data' ? link.gap : (this.reached?.gap ?? 0) }
    draft.onStored?.()
    this.#roll(link, bytes)
  }

  async #get(
    number: number,
    objects: Pick<Bucket, 'get'> = this.#bucket,
  ): Promise<Link | undefined> {
    const bytes = await objects.get(names.link(number))
    return bytes && decodeLink(this.#bucket, number, bytes).link
  }

  /** No roll spans a checkpoint, so a collection can delete each as a whole. */
  #roll({ number, kind }: Link, bytes: Buffer): void {
    const fits = kind !== 'checkpoint' && bytes.length <= rolledBytesMax
    if (fits) this.#smallLinks.push(bytes)
    const { length } = this.#smallLinks
    if (fits && length < this.#rollLinks) return
    const last = fits ? number : number - 1
    // A series that a large link or a checkpoint has cut short still makes a roll if it has a quarter of the length.
    if (length > 1 && length >= this.#rollLinks / 4)
      this.onRoll(names.roll(last - length + 1, last), encodeRoll(this.#smallLinks))
    this.#smallLinks = []
  }
}
