/**
 * Keeps appends in the order of their calls while the leader changes. Each append gets a numbered ticket, an
 * `AppendTurn`. After a refusal the appends form a queue, and only the first one tries again. When it has a response,
 * the others follow without waiting for theirs.
 */

interface TopicState {
  readonly topic: string
  /** Number of appends that have not ended. */
  open: number
  /** The number of the latest append to the topic that the log may have stored. */
  answered: number
}

export interface AppendTurn {
  readonly number: number
  readonly topicStates: readonly TopicState[]
  isQueued: boolean
  /** Ends the append's pause before its next attempt. */
  wake: (() => void) | undefined
}

export class AppendOrder {
  readonly #topics = new Map<string, TopicState>()
  /** In the order of their numbers. */
  readonly #queue: AppendTurn[] = []
  readonly #sent = new Set<AppendTurn>()
  #isRefused = false
  #last = 0

  enter(topics: readonly string[]): AppendTurn {
    const topicStates = topics.map((topic) => {
      const state = this.#topics.get(topic) ?? { topic, open: 0, answered: 0 }
      if (state.open++ === 0) this.#topics.set(topic, state)
      return state
    })
    return { number: ++this.#last, topicStates, isQueued: false, wake: undefined }
  }

  /** True if the leader has refused this append, and then taken a later one that was already on its way. */
  isOvertaken({ number, topicStates }: AppendTurn): boolean {
    return topicStates.some(({ answered }) => answered > number)
  }

  /** Returns false if the append has to wait. Otherwise the caller must send it at once. */
  begin(turn: AppendTurn): boolean {
    if (this.#queue.length > 0) {
      this.#enqueue(turn)
      if (this.#queue[0] !== turn) return false
      if (!this.#isRefused) this.#dequeue(turn)
      else if ([...this.#sent].some(({ number }) => number > turn.number)) return false
    }
    this.#sent.add(turn)
    return true
  }

  refused(turn: AppendTurn): void {
    this.#sent.delete(turn)
    this.#isRefused = true
    this.#enqueue(turn)
  }

  leave(turn: AppendTurn): void {
    const isAnswered = this.#sent.delete(turn)
    for (const state of turn.topicStates) {
      if (isAnswered) state.answered = Math.max(state.answered, turn.number)
      if (--state.open === 0) this.#topics.delete(state.topic)
    }
    if (isAnswered && this.#queue[0] === turn) this.#isRefused = false
    if (turn.isQueued) this.#dequeue(turn)
  }

  #enqueue(turn: AppendTurn): void {
    if (turn.isQueued) return
    turn.isQueued = true
    const before = this.#queue.findLastIndex(({ number }) => number < turn.number)
    this.#queue.splice(before + 1, 0, turn)
  }

  #dequeue(turn: AppendTurn): void {
    turn.isQueued = false
    this.#queue.splice(this.#queue.indexOf(turn), 1)
    if (!this.#isRefused) this.#queue[0]?.wake?.()
  }
}
