/**
 * Remembers the topics whose trimmed events may still be in the files, so that an erasure need not visit the others.
 * Nothing of this is stored: after the opening, any topic may have such events.
 */
import { unerasedTopicsMax } from './tuning.js'

/** The trims between the beginnings of two erasures. */
interface Period {
  /** The last id of the log at the first of these trims. */
  readonly sinceId: bigint
  /** Undefined for any topic. */
  topics: Set<string> | undefined
}

export interface TakenTrims {
  /** The last id of the log at the earliest trim. */
  readonly sinceId: bigint
  readonly topics: readonly string[] | undefined
  /** Call this when their pending erasure is stored. */
  forget(): void
}

export class UnerasedTrims {
  #periods: Period[] = [{ sinceId: 0n, topics: undefined }]
  /** The period to which no erasure has committed itself yet. */
  #open: Period | undefined = this.#periods[0]

  /** Call this after a trim has written. */
  note(topic: string, lastId: bigint): void {
    if (this.#open === undefined) {
      this.#open = { sinceId: lastId, topics: new Set() }
      this.#periods.push(this.#open)
    }
    const { topics } = this.#open
    if (topics !== undefined && topics.add(topic).size > unerasedTopicsMax)
      this.#open.topics = undefined
  }

  /** Whether a trim is unerased that came while the log's last id was at most this id. */
  hasAny(upTo: bigint): boolean {
    return this.#periods.some(({ sinceId }) => sinceId <= upTo)
  }

  /** Returns the trims so far. Later ones stay unerased, even in the same topics. */
  take(): TakenTrims | undefined {
    const taken = [...this.#periods]
    this.#open = undefined
    if (taken[0] === undefined) return undefined
    const isAny = taken.some(({ topics }) => topics === undefined)
    return {
      sinceId: taken[0].sinceId,
      topics: isAny ? undefined : [...new Set(taken.flatMap(({ topics }) => [...topics!]))],
      forget: () => {
        this.#periods = this.#periods.filter((period) => !taken.includes(period))
      },
    }
  }
}
