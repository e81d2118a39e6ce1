import { Serial } from '@goethe/core/internal/support'

/** Runs that decide on the same query wait for each other within a process. Otherwise all but one would conflict. */
export class DecisionQueues {
  readonly #queues = new Map<string, { readonly serial: Serial; length: number }>()

  async take<Result>(query: unknown, decision: () => Promise<Result>): Promise<Result> {
    const queryText = JSON.stringify(query)
    const queue = this.#queues.getOrInsertComputed(queryText, () => ({
      serial: new Serial(),
      length: 0,
    }))
    queue.length++
    try {
      return await queue.serial.run(decision)
    } finally {
      if (--queue.length === 0) this.#queues.delete(queryText)
    }
  }
}
