/**
 * Checks that the bucket still has every object that a restore of the latest state needs: the newest checkpoint (a full
 * copy, stored in parts), and all links (numbered uploads) after it. A check usually covers only the new links. After a
 * *suspicion*, which is any sign that objects were lost, it covers everything.
 *
 * A writer's *claim* is its first link, and a marker under `claims/` has its number. A *collection* deletes what
 * precedes a checkpoint, and `collected` is that checkpoint's number. A link's `gap` is the last link before which
 * writes are missing, so a restore needs a checkpoint from there on. `chain.fence(true)` returns the error that stops
 * this writer, and notes that the prefix has a chain without its links.
 */
import type { GoetheError } from '@goethe/core'
import { Serial } from '@goethe/core/internal/support'
import { getCheckpoint, noBody } from '../format/link.js'
import { names, numberIn } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import { checkpointNumbers, ifDamaged, intactLink } from '../reading/checkpoints.js'
import type { ChainWriter } from './chain-writer.js'
import { bucketError } from '../objects/bucket-error.js'

export interface AuditHost {
  /** True while the bucket lacks a full copy anyway. */
  needsCheckpoint(): boolean
  /** The number of the last checkpoint that this writer has completed, or 0. */
  ownCheckpoint(): number
  /** The host must send a full copy. */
  onLoss(error: GoetheError): void
}

export class Audit {
  readonly #bucket: Bucket
  readonly #chain: ChainWriter
  readonly #host: AuditHost
  readonly #lock = new Serial()
  /** The last link that a check has found. With 0, the next check begins at the newest checkpoint. */
  #through = 0
  /** The last checkpoint of this writer that a check has covered. */
  #checkpoint = 0
  #suspicions = 0
  #checkedSuspicions = 0
  #firstLink: Buffer | undefined

  constructor(bucket: Bucket, chain: ChainWriter, host: AuditHost) {
    this.#bucket = bucket
    this.#chain = chain
    this.#host = host
  }

  get isSuspicious(): boolean {
    return this.#suspicions > this.#checkedSuspicions
  }

  /** Has the next check look at everything. */
  suspect(): void {
    this.#suspicions++
  }

  /** Rejects with GOETHE_FENCED if the prefix belongs to another writer. */
  check(scope: 'new links' | 'all' = 'new links'): Promise<void> {
    return this.#lock.run(async () => {
      const suspicions = this.#suspicions
      const { number } = this.#chain.reached!.link
      const isAll = scope === 'all' || this.#host.ownCheckpoint() > this.#checkpoint
      const isIncremental = !isAll && this.#through > 0 && !this.isSuspicious
      // A checkpoint may have made the missing link needless.
      if (isIncremental && (await this.#missingLink(this.#through, number)) === undefined)
        this.#through = number
      else await this.#checkAll()
      // During a full copy, a suspicion has to wait.
      if (this.#through > 0) this.#checkedSuspicions = suspicions
    })
  }

  /**
   * Looks only at this writer's checkpoint, its new links and the one before, so it takes little time. A missing object
   * raises a suspicion.
   */
  async checkOwnUploads(): Promise<void> {
    const { claim, collected, reached } = this.#chain
    const first = Math.max(this.#through, claim!.number, collected)
    const missing = await Promise.all([
      this.#missingLink(first - 1, reached!.link.number),
      this.#missingPart(this.#host.ownCheckpoint()),
    ])
    if (missing.some((name) => name !== undefined)) this.suspect()
  }

  async #checkAll(): Promise<void> {
    this.#through = 0
    await this.#keepClaims()
    while (!this.#host.needsCheckpoint()) {
      const { number, gap } = this.#chain.reached!.link
      const own = this.#host.ownCheckpoint()
      const base = await this.#newestCheckpoint()
      const missing =
        base < gap
          ? names.checkpoint(gap)
          : ((await this.#missingPart(base)) ??
            (await this.#missingLink(base, number)) ??
            (await this.#replacedLink(base, number)))
      if (missing === undefined) {
        this.#checkpoint = own
        this.#through = number
        return
      }
      // This rejects with GOETHE_FENCED if another writer has claimed the chain.
      await this.#chain.checkTurn()
      // Otherwise a collection may have deleted it meanwhile.
      if (base === (await this.#newestCheckpoint()) && !this.#host.needsCheckpoint())
        return this.#host.onLoss(lost(this.#bucket, missing))
    }
  }

  /**
   * Uploads two links again if they are lost. The first link keeps other logs out of the prefix, and this writer's
   * claim, which is its own first link, fences the writer before it.
   */
  async #keepClaims(): Promise<void> {
    const bucket = this.#bucket
    const { link } = this.#chain.reached!
    const claim = this.#chain.claim!
    const bytes = await bucket.get(names.link(1))
    if ((intactLink(bucket, 1, bytes)?.chain ?? link.chain) !== link.chain)
      throw this.#chain.fence(true)
    this.#firstLink ??= claim.number === 1 ? claim.bytes : bytes
    if (bytes === undefined && this.#firstLink !== undefined)
      if (!(await bucket.create(names.link(1), this.#firstLink))) throw this.#chain.fence(true)
    if ((await bucket.get(names.link(claim.number))) !== undefined) return
    await bucket.create(names.claim(claim.number), noBody)
    if (!(await bucket.create(names.link(claim.number), claim.bytes))) throw this.#chain.fence(true)
  }

  async #newestCheckpoint(): Promise<number> {
    return (await checkpointNumbers(this.#bucket)).at(-1) ?? 0
  }

  async #missingPart(number: number): Promise<string | undefined> {
    if (number === 0) return undefined
    const checkpoint = await getCheckpoint(this.#bucket, number).catch(ifDamaged(undefined))
    if (checkpoint === undefined) return names.checkpoint(number)
    const nameOf = (index: number): string => names.part(number, index)
    return this.#missing('parts/', 0, checkpoint.parts.length - 1, nameOf)
  }

  /** A newcomer that found a hole at the end of the chain has put its claim there. */
  async #replacedLink(after: number, last: number): Promise<string | undefined> {
    const first = Math.max(after, this.#chain.claim!.number)
    const [claim] = await this.#bucket.list('claims/', names.claim(first))
    return claim && numberIn(claim.name) <= last ? names.link(numberIn(claim.name)) : undefined
  }

  #missingLink(after: number, last: number): Promise<string | undefined> {
    return this.#missing('chain/', after + 1, last, names.link)
  }

  /** Resolves with the first of these names that a listing lacks. */
  async #missing(
    folder: string,
    first: number,
    last: number,
    nameOf: (number: number) => string,
  ): Promise<string | undefined> {
    if (first > last) return undefined
    let next = first
    const before = first > 0 ? nameOf(first - 1) : nameOf(first).slice(0, -1)
    for await (const objects of this.#bucket.pages(folder, before)) {
      for (const { name, bytes } of objects) {
        if (Number.isNaN(numberIn(name))) continue
        if (name !== nameOf(next) || bytes === 0) return nameOf(next)
        if (++next > last) return undefined
      }
    }
    return nameOf(next)
  }
}

function lost({ url }: Bucket, name: string): GoetheError {
  return bucketError(
    'GOETHE_CORRUPT',
    `The bucket ${url} has lost ${name}. The log sends a full copy, and restores may fail until that is ` +
      'complete. Find out what deletes objects there, such as an expiry rule',
  )
}
