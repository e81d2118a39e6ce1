/**
 * Keeps appends in the order of their calls while the lead changes. After a refusal they form a queue, and only the
 * first one tries again. When it has an answer, the others follow without waiting for theirs.
 */

interface Lane {
  readonly topic: string
  /** Number of appends that have not ended. */
  open: number
  /** The latest turn that the log may have stored. */
  answered: number
}

export interface AppendTurn {
  readonly number: number
  readonly lanes: readonly Lane[]
  isQueued: boolean
  /** Ends its pause. */
  wake: (() => void) | undefined
}

export class AppendOrder {
  readonly #lanes = new Map<string, Lane>()
  /** In the order of their numbers. */
  readonly #queue: AppendTurn[] = []
  readonly #sent = new Set<AppendTurn>()
  #isRefused = false
  #last = 0

  enter(topics: readonly string[]): AppendTurn {
    const lanes = topics.map((topic) => {
      const lane = this.#lanes.get(topic) ?? { topic, open: 0, answered: 0 }
      if (lane.open++ === 0) this.#lanes.set(topic, lane)
      return lane
    })
    return { number: ++this.#last, lanes, isQueued: false, wake: undefined }
  }

  /** True if the leader has refused this append, and then taken a later one that was already on its way. */
  isOvertaken({ number, lanes }: AppendTurn): boolean {
    return lanes.some(({ answered }) => answered > number)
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
    for (const lane of turn.lanes) {
      if (isAnswered) lane.answered = Math.max(lane.answered, turn.number)
      if (--lane.open === 0) this.#lanes.delete(lane.topic)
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
