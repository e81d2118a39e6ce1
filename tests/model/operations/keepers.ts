/** Holds that come while trims run. Each holds all events of its topics, until a later round releases it. */
import { check } from '../check.js'
import { judgeRead } from '../history/answers.js'
import { type Span, isBefore, never } from '../history/span.js'
import type { StoredEvent } from '../history/stored-event.js'
import type { World } from '../world.js'

interface Keeper {
  readonly name: string
  readonly topics: string | readonly string[]
  readonly set: Span
}

export class Keepers {
  #keepers: Keeper[] = []
  #count = 0

  constructor(private readonly world: World) {}

  mayHold(topic: string): boolean {
    return this.#of(topic).length > 0
  }

  mustHold({ topic }: StoredEvent, call: Span): boolean {
    return this.#of(topic).some(
      ({ topics, set }) =>
        isBefore(set, call) &&
        !this.world.history.mayLoseHolds(topics, { ...call, begun: set.begun }),
    )
  }

  /** True if the holder that stopped a call was set after that call had begun. */
  cameDuring(heldBy: string | undefined, call: Span): boolean {
    return this.#keepers.some(({ name, set }) => name === heldBy && set.begun > call.begun)
  }

  /** Whatever a read finds after the hold is set must stay, also if a trim of it had begun before. */
  async hold(topic: string): Promise<void> {
    const { world } = this
    const { history, random, choose } = world
    const other = choose.topic()
    const topics = other !== topic && random.chance(0.3) ? [topic, other] : topic
    const name = `keeper-${++this.#count}`
    const set = world.begin('set hold', name, topics)
    this.#keepers.push({ name, topics, set })
    await world.end(set, world.log.setHold(topics, name, true))
    await world.ask(
      ['read what is held', topics],
      () => world.log.read(topics).toArray(),
      (events, span) => {
        judgeRead('No gap, no duplicate', history, { topics }, events, span)
        for (const event of events.map((one) => history.find(one))) {
          if (history.mayLoseHolds(event.topic, { ...never, begun: set.begun })) continue
          check('Removals do what they say', event.removed === never, name, set, 'loses', event)
        }
      },
    )
  }

  /** Call it while no other caller works. */
  async releaseAll(): Promise<void> {
    const { world } = this
    for (const { topics, name } of this.#keepers) {
      await world.end(world.begin('release hold', name), world.log.setHold(topics, name, false))
      await world.log.cursor(topics, name).delete()
    }
    this.#keepers = []
  }

  #of(topic: string): Keeper[] {
    return this.#keepers.filter(({ topics }) => [topics].flat().includes(topic))
  }
}
