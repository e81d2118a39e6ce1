import type { Durability, Receipt } from '../api/append-api.js'

/** The receipt that callers get: `JSON.stringify` writes its ids as decimal text. */
export class AppendReceipt implements Receipt {
  readonly topic: string
  readonly firstId: bigint
  readonly lastId: bigint
  readonly firstSequence: number
  readonly lastSequence: number
  readonly count: number
  readonly durability: Durability
  readonly repeated: boolean

  constructor(
    topic: string,
    firstId: bigint,
    firstSequence: number,
    count: number,
    durability: Durability,
    repeated: boolean,
  ) {
    this.topic = topic
    this.firstId = firstId
    this.lastId = count <= 1 ? firstId : firstId + BigInt(count - 1)
    this.firstSequence = firstSequence
    this.lastSequence = count === 0 ? firstSequence : firstSequence + count - 1
    this.count = count
    this.durability = durability
    this.repeated = repeated
  }

  toJSON(): object {
    const { topic, firstId, lastId, firstSequence, lastSequence } = this
    const { count, durability, repeated } = this
    return {
      topic,
      firstId: String(firstId),
      lastId: String(lastId),
      firstSequence,
      lastSequence,
      count,
      durability,
      repeated,
    }
  }
}
