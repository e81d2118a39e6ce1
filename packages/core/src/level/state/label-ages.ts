/**
 * Remembers when each type and tag was last used, so that most conditions of appends need no read:
 * the events behind a decision are usually the last ones with their tags. Nothing is remembered
 * before the first condition. A label is a type or a tag.
 */
import type { EventAttributes } from '../../contract/api/event-attributes.js'
import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import { labelAgesMax } from './tuning.js'

interface NotedBlock {
  readonly firstId: bigint
  readonly attributes: readonly (EventAttributes | undefined)[] | undefined
}

export class LabelAges {
  readonly #types = new Map<string, bigint>()
  readonly #tags = new Map<string, bigint>()
  /** Labels that are not in the maps were last used by this event or an earlier one. */
  #forgottenId = 0n
  /** The last event whose labels were noted. */
  #lastId = 0n
  /** False before the first condition: then nothing is to be noted. */
  #isOn = false

  /** Starts to remember labels. `lastId` is the last event so far, of which nothing is known. */
  start(lastId: bigint): void {
    if (this.#isOn) return
    this.#isOn = true
    this.#forget(lastId)
  }

  /** Notes the next commit, which is about to be written. */
  noteCommit(lastId: bigint, blocks: readonly NotedBlock[]): void {
    if (!this.#isOn) return
    for (const { firstId, attributes } of blocks) {
      if (attributes === undefined) continue
      for (let index = 0; index < attributes.length; index++) {
        const ofEvent = attributes[index]
        if (ofEvent === undefined) continue
        const id = firstId + BigInt(index)
        if (ofEvent.type !== undefined) this.#put(this.#types, ofEvent.type, id)
        for (const tag of ofEvent.tags) this.#put(this.#tags, tag, id)
      }
    }
    this.#lastId = lastId
  }

  /** Takes note of what was written. If `noteCommit` did not note it, nothing about it is known. */
  noteWritten(lastId: bigint): void {
    if (this.#isOn && lastId > this.#lastId) this.#forget(lastId)
  }

  /** False if no event after this id can match the query. */
  mayMatchAfter({ items }: CheckedQuery, after: bigint): boolean {
    if (!this.#isOn) return true
    const isUsed = (labels: Map<string, bigint>, label: string): boolean =>
      (labels.get(label) ?? this.#forgottenId) > after
    return items.some(
      ({ types, tags }) =>
        tags.every(({ text }) => isUsed(this.#tags, text)) &&
        (types === undefined || types.some(({ text }) => isUsed(this.#types, text))),
    )
  }

  #put(labels: Map<string, bigint>, label: string, id: bigint): void {
    labels.set(label, id)
    if (labels.size <= labelAgesMax) return
    // Forgets the older half at once: keeping the labels in order would cost each append more.
    const middle = BigUint64Array.from(labels.values()).sort()[labels.size >> 1]!
    for (const [name, lastUse] of labels) if (lastUse <= middle) labels.delete(name)
    if (middle > this.#forgottenId) this.#forgottenId = middle
  }

  #forget(lastId: bigint): void {
    this.#types.clear()
    this.#tags.clear()
    this.#forgottenId = lastId
    this.#lastId = lastId
  }
}
