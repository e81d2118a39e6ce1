/** What this process has written since the last poll began. It needs no statement to tell whom that concerns. */
import type { AppendPart } from '@goethe/core/internal/append'
import { isMatch, readsTopic } from '@goethe/core/internal/arguments'
import type { Interest } from './interest.js'

/** What one append has added to one topic. */
export interface StoredPart extends Pick<AppendPart, 'topic' | 'attributes'> {
  readonly lastId: bigint
}

/** Each waiter is compared with all these writes, so beyond this number a poll is cheaper. */
const sizeMax = 256

export class OwnWrites {
  readonly #parts: StoredPart[] = []
  /** The number of the last change by a worker, for each cursor. */
  readonly #changes = new Map<string, number>()
  #events = 0

  get isFull(): boolean {
    return this.#events + this.#changes.size > sizeMax
  }

  addParts(parts: readonly StoredPart[]): void {
    for (const part of parts) {
      this.#parts.push(part)
      this.#events += part.attributes?.length ?? 1
    }
  }

  addChange(cursor: string, change: number): void {
    this.#changes.set(cursor, Math.max(change, this.#changes.get(cursor) ?? 0))
  }

  hasEventsFor(interest: Interest): boolean {
    return partFor(interest, this.#parts) !== undefined
  }

  hasChangeFor({ change, cursor }: Interest): boolean {
    if (change === undefined) return false
    const last =
      cursor === undefined ? Math.max(...this.#changes.values()) : this.#changes.get(cursor)
    return last !== undefined && last > change
  }
}

/** The first part with an event that the waiter has not seen and wants. */
export function partFor(
  { events }: Interest,
  parts: readonly StoredPart[],
): StoredPart | undefined {
  if (events === undefined) return undefined
  const { topics, match, after } = events
  return parts.find(
    ({ topic, attributes, lastId }) =>
      lastId > after &&
      readsTopic(topics, topic) &&
      (match === undefined || attributes?.some((one) => isMatch(match, one))),
  )
}
