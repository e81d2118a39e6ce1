/**
 * A client that appends one event after the other, and repeats each append until it is
 * acknowledged.
 */
import type { WriteAnswer } from './simulated-member.js'
import type { ClientWorld } from './client-world.js'

/** The number of topics that clients append to. */
export const topics = 2

export class Client {
  #producer: number
  #sequence = 1
  /** The next number that may be free. All clients want each. */
  #number = 1
  #appended = 0
  #try = 0
  #failed: Exclude<WriteAnswer['type'], 'accepted' | 'conflict'>[] = []

  constructor(
    private readonly topic: number,
    private readonly world: ClientWorld,
  ) {
    this.#producer = world.nextProducer()
  }

  /** How many of its appends were acknowledged. */
  get appended(): number {
    return this.#appended
  }

  /** The outcomes of the attempts that were not acknowledged. */
  get failed(): readonly string[] {
    return this.#failed
  }

  start(): void {
    this.#after(this.world.random.between(0, 500))
  }

  /**
   * An operator accepted that appends were lost. The client starts again as a new producer, because
   * some of the lost appends may still be in a journal and come back with it.
   */
  rewind(): void {
    this.#try += 1
    this.#producer = this.world.nextProducer()
    this.#sequence = 1
    this.#number = 1
    this.#after(this.world.random.between(20, 500))
  }

  #after(delayMs: number): void {
    const current = this.#try
    this.world.timeline.after(delayMs, () => {
      if (current === this.#try) this.#append()
    })
  }

  #append(): void {
    const { world, topic } = this
    const producer = this.#producer
    this.#try += 1
    const attempt = world.nextAttempt()
    const current = this.#try
    const member = world.likelyLeader()
    let answered = false
    const answerOnce = (answer: WriteAnswer) => {
      if (answered) return
      answered = true
      // An answer may get lost on its way to the client, or arrive after the next attempt has
      // begun.
      if (current !== this.#try || world.random.chance(world.clientLoss)) return
      this.#answered(answer)
    }
    const [producerSequence, number] = [this.#sequence, this.#number]
    const request = { type: 'append', attempt, producer, producerSequence, topic, number } as const
    member.write(request, answerOnce)
    world.timeline.after(2_000, () => {
      if (current === this.#try) this.#append()
    })
  }

  #answered(answer: WriteAnswer): void {
    const { world } = this
    this.#try += 1
    if (answer.type === 'conflict') {
      world.ledger.conflicted(this.#number)
      this.#number += 1
      return this.#after(1)
    }
    if (answer.type !== 'accepted') {
      this.#failed.push(answer.type)
      return this.#after(world.random.between(20, 150))
    }
    world.ledger.accepted(this.#producer, this.#sequence, answer.payload)
    this.#sequence += 1
    this.#number += 1
    this.#appended += 1
    if (world.quiet) return
    this.#after(world.random.between(0, world.plan.appendPauseMs * 2))
  }
}
