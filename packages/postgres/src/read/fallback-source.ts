/** Supplies a period by ids, or from another source if its first page finds events out of order in its topics. */
import type { AnyRange, RangeSource } from '@goethe/core/internal/read'
import type { PageSource } from './page-source.js'

export class FallbackSource implements RangeSource<AnyRange> {
  readonly #byId: PageSource
  readonly #openOther: () => Promise<RangeSource<AnyRange>>
  #source: RangeSource<AnyRange>
  #isClosed = false

  constructor(byId: PageSource, openOther: () => Promise<RangeSource<AnyRange>>) {
    this.#source = this.#byId = byId
    this.#openOther = openOther
  }

  async next(): Promise<AnyRange[] | undefined> {
    const ranges = await this.#source.next()
    if (this.#source !== this.#byId || !this.#byId.hasFoundTimes) return ranges
    this.#source = await this.#openOther()
    return this.#isClosed ? undefined : await this.#source.next()
  }

  close(): Promise<void> {
    this.#isClosed = true
    return this.#source.close()
  }

  rewind(id: bigint, count: number): void {
    this.#source.rewind?.(id, count)
  }

  get isStale(): boolean {
    return this.#source.isStale === true
  }

  get isTorn(): boolean {
    return this.#source.isTorn === true
  }

  get firstKeptId(): bigint | undefined {
    return this.#source.firstKeptId
  }
}
