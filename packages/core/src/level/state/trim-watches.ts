/** Tells the sources of reads which trims have overtaken them; see read-gaps.ts in the contract. */

export interface TrimWatch {
  /** False if the source's scans keep their events through a trim, unless they say `mayTear`. */
  readonly tearsAnyScan: boolean
  /** One of the topics from which a trim during the read has removed an event with this id or a higher one. */
  lostTopic(firstId: bigint): string | undefined
  /** Says that no later question concerns a lower id. */
  pass?(firstId: bigint): void
  close?(): void
}

export class TrimWatches {
  readonly #listeners = new Set<(topic: string, throughId: bigint) => void>()

  /** `throughId` is 0n for a deletion, which makes the topic's earlier trims irrelevant. */
  note(topic: string, throughId: bigint): void {
    for (const listener of this.#listeners) listener(topic, throughId)
  }

  ofSeveral(matches: (topic: string) => boolean): TrimWatch {
    const trimmedIds = new Map<string, bigint>()
    let lowestId = 1n
    const listener = (topic: string, throughId: bigint): void => {
      if (throughId < lowestId) trimmedIds.delete(topic)
      else if (matches(topic)) trimmedIds.set(topic, throughId)
    }
    this.#listeners.add(listener)
    return {
      tearsAnyScan: true,
      lostTopic(firstId) {
        for (const [topic, id] of trimmedIds) if (id >= firstId) return topic
        return undefined
      },
      pass(firstId) {
        if (firstId > lowestId) lowestId = firstId
        for (const [topic, id] of trimmedIds) if (id < firstId) trimmedIds.delete(topic)
      },
      close: () => void this.#listeners.delete(listener),
    }
  }
}

/** The state of one topic tells of its trims, so that many such readers cost a trim nothing. */
export function watchOfTopic(topic: string, trimmedId: () => bigint): TrimWatch {
  const earlierId = trimmedId()
  return {
    tearsAnyScan: false,
    lostTopic: (firstId) => (trimmedId() > earlierId && trimmedId() >= firstId ? topic : undefined),
  }
}
