/** Removals over many topics at a time, so that they share their steps, and redactions that need several. */
import { types } from '../choices.js'
import { overlap } from '../history/span.js'
import type { World } from '../world.js'
import { append } from './appends.js'
import { describe } from './catalog.js'
import { hasSetHold } from './cursors.js'
import type { Deletions } from './deletions.js'
import type { Keepers } from './keepers.js'
import type { Removals } from './removals.js'

export class Crowds {
  constructor(
    private readonly world: World,
    private readonly removals: Removals,
    private readonly deletions: Deletions,
    private readonly keepers: Keepers,
  ) {}

  /** The topics append in turns, so each commit has small blocks of many of them. */
  async fill(): Promise<void> {
    const { random } = this.world
    for (let turns = random.int(2, 6); turns > 0; turns--)
      await Promise.all(this.#someTopics(0.8).map((topic) => this.#append(topic)))
  }

  /** Starts trims and deletions at once, some of them twice. Holds and appends come a little later. */
  async burst(): Promise<void> {
    const { world } = this
    const { random, situations, round } = world
    const mayDelete = world.history.keptTags.length === 0 && this.#has('deleteTopic')
    const deletedShare = mayDelete ? random.pick([0.1, 0.3, 0.7]) : 0
    const heldShare = hasSetHold(world) ? random.pick([0, 0.2, 0.4]) : 0
    // No receipt may be lost in a round that removes events, or nobody could tell what was stored.
    const appendedShare = round.mayLoseAnswers ? 0 : random.pick([0.2, 0.6])
    const topics = this.#someTopics(0.7)
    const later = (work: () => Promise<unknown>) => () => world.pause(0.7).then(work)
    const calls = [...topics, ...topics.filter(() => random.chance(0.3))].flatMap((topic) => [
      random.chance(deletedShare) ? () => this.deletions.delete(topic) : () => this.#trim(topic),
      ...(random.chance(heldShare) ? [later(() => this.keepers.hold(topic))] : []),
      ...(random.chance(appendedShare) ? [later(() => this.#append(topic))] : []),
    ])
    const hadFault = round.hasFault
    situations.burstsInFlight++
    await Promise.all(random.shuffle(calls).map((call) => world.attempt('burst', call)))
    situations.burstsInFlight--
    situations.note('a fault interrupts a burst', round.hasFault && !hadFault)
  }

  retain(): Promise<void> {
    const { world, removals } = this
    return world.alone(removals, () => removals.retain(this.#someTopics(0.6)))
  }

  /** Redacts up to a third of all events. */
  async redact(): Promise<void> {
    const { world } = this
    const { random, choose, situations, history, round } = world
    const match = random.pick([{ types: [random.pick(types)] }, { tags: [choose.tag('person')] }])
    const stepsBefore = situations.redactionSteps
    const span = { begun: world.now(), ended: Infinity }
    await this.removals.redactMatching(random.pick(['*', '*', { prefix: 'a' }]), match)
    span.ended = world.now()
    const steps = situations.redactionSteps - stepsBefore
    situations.note('a redaction takes several steps', round.callers === 1 && steps > 1)
    round.judges.push(() =>
      situations.note(
        'a redaction of a crowd reaches a dead letter',
        history.present.some(({ origin, redacted }) => origin && overlap(redacted, span)),
      ),
    )
  }

  /** A caller gets its result only after the write, so its next call must see that. */
  async #trim(topic: string): Promise<void> {
    const { world } = this
    if (!this.#has('trim')) return
    await this.removals.trim(topic)
    if (world.random.chance(0.3)) await describe(world, topic)
  }

  #append(topic: string): Promise<unknown> {
    const { random, choose } = this.world
    const payloads = Array.from({ length: random.pick([1, 1, 1, 3]) }, () => choose.content())
    return append(this.world, [{ topic, payloads }])
  }

  #someTopics(share: number): string[] {
    const { random, choose } = this.world
    return choose.topicNames.filter(() => random.chance(share))
  }

  #has(operation: string): boolean {
    return !this.world.without.includes(operation)
  }
}
