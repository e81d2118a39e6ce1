/** Adds links to the chain, one at a time. */
import { randomUUID } from 'node:crypto'
import { GoetheError } from '@goethe/core'
import { Serial } from '@goethe/core/contract'
import { type Link, type LinkHeader, encodeRoll, noBody, seal } from '../format/link.js'
import { names } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import type { Reached } from '../reading/chain-reader.js'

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
const rolledBytesMax = 16 * 1024

export class ChainWriter {
  readonly token: string
  reached: Reached | undefined
  logId: string | undefined
  /** See `LinkHeader`. */
  weight: number
  /** Gets copies of runs of small links. */
  onRoll: (name: string, bytes: Buffer) => void = () => undefined
  /** Gives a position to the links that have none. */
  positionOf: ((draft: Draft, last: Link | undefined) => unknown) | undefined
  readonly #bucket: Bucket
  readonly #rollLinks: number
  readonly #turns = new Serial()
  /** A link that the bucket may have. No other bytes may get its number. */
  #pending: { link: Link; bytes: Buffer; draft: Draft } | undefined
  #run: Buffer[] = []

  constructor(bucket: Bucket, token: string, reached: Reached | undefined, rollLinks: number) {
    this.#bucket = bucket
    this.token = token
    this.reached = reached
    this.logId = reached?.link.log
    this.weight = reached?.link.weight ?? 0
    this.#rollLinks = rollLinks
  }

  /** Rejects with GOETHE_FENCED if another writer has taken the number. */
  append(draft: Draft): Promise<Link> {
    return this.#turns.run(async () => {
      await this.#send()
      const { kind, position, answers, content, opensGap, time = this.#bucket.now() } = draft
      const last = this.reached?.link
      const number = (last?.number ?? 0) + 1
      if (content !== undefined) this.weight += content.bytes + linkWeight
      const header: LinkHeader = {
        number,
        kind,
        chain: last?.chain ?? randomUUID(),
        log: this.logId,
        writer: this.token,
        time: Math.max(time, last?.time ?? 0),
        previous: last?.hash ?? '',
        gap: opensGap ? number : (last?.gap ?? 0),
        weight: this.weight,
        position: position ?? this.positionOf?.(draft, last),
        answers,
      }
      const { bytes, hash } = seal(header, content?.body ?? noBody)
      const link = { ...header, hash }
      this.#pending = { link, bytes, draft }
      await this.#send()
      return link
    })
  }

  /** Resolves when no link is in doubt. */
  settle(): Promise<void> {
    return this.#turns.run(() => this.#send())
  }

  async #send(): Promise<void> {
    if (this.#pending === undefined) return
    const { link, bytes, draft } = this.#pending
    if (!(await this.#bucket.create(names.link(link.number), bytes))) {
      throw new GoetheError(
        'GOETHE_FENCED',
        `Another writer has taken over the bucket ${this.#bucket.url}, so this log takes no more writes`,
      )
    }
    this.#pending = undefined
    this.reached = { link, gap: link.kind === 'data' ? link.gap : (this.reached?.gap ?? 0) }
    draft.onStored?.()
    this.#roll(link, bytes)
  }

  /** No roll spans a checkpoint, so a collection can delete each as a whole. */
  #roll({ number, kind }: Link, bytes: Buffer): void {
    const fits = kind !== 'checkpoint' && bytes.length <= rolledBytesMax
    if (fits) this.#run.push(bytes)
    const { length } = this.#run
    if (fits && length < this.#rollLinks) return
    const last = fits ? number : number - 1
    if (length > 1 && length >= this.#rollLinks / 4)
      this.onRoll(names.roll(last - length + 1, last), encodeRoll(this.#run))
    this.#run = []
  }
}
