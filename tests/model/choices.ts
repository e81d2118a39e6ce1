/** Random arguments. They come from small sets, so that calls often concern the same events. */
import type { EventQuery, EventQueryItem, ReadTopics, TopicSelector } from '@goethe/core'
import type { Random } from '../../packages/core/tests-support/random.js'
import type { Place } from './history/answers.js'
import type { History } from './history/history.js'
import { type Content, isOneTopic, secretLength } from './history/stored-event.js'

/** Only the log appends to it. */
export const deadLetterTopic = 'dead'

export const types = ['Opened', 'Joined', 'Closed']

export class Choices {
  readonly topicNames: string[]
  /** The topics that calls choose from. */
  #chosen: readonly string[]
  readonly #plainShare: number

  constructor(
    private readonly random: Random,
    private readonly history: History,
    private readonly usesLists: boolean,
    private readonly largeShare = 0,
  ) {
    const others = random.shuffle(['a.b', 'ab', 'b', 'ä\u{1F40E}', 'z'.repeat(255)])
    this.topicNames = ['a', ...others.slice(0, random.pick([0, 1, 1, 2, 2, 5]))]
    this.#chosen = [...this.topicNames]
    this.#plainShare = random.pick([0, 0, 0.2, 0.2, 0.5, 1])
  }

  maybe<Value>(probability: number, value: () => Value): Value | undefined {
    return this.random.chance(probability) ? value() : undefined
  }

  topic(): string {
    return this.random.pick(this.#chosen)
  }

  /** Adds many topics, which calls choose only while the work runs. */
  async withCrowd(work: () => Promise<void>): Promise<void> {
    const usual = this.#chosen
    for (let left = this.random.pick([4, 8, 16]); left > 0; left--)
      this.topicNames.push(`${this.random.pick(['a.', 'c'])}${left}`)
    this.#chosen = this.topicNames
    await work()
    this.#chosen = usual
  }

  topics(): TopicSelector {
    if (this.random.chance(0.5)) return this.topic()
    return this.random.pick(['*', '*', '*', { prefix: 'a' }, { prefix: 'a' }, { prefix: 'a.' }])
  }

  /** Topics for a read or a condition, which may also be a list. */
  readTopics(): ReadTopics {
    const { random } = this
    if (!this.usesLists || random.chance(0.85)) return this.topics()
    return [this.topic(), random.pick([this.topic(), this.topic(), deadLetterTopic])]
  }

  tag(name = this.random.pick(['person', 'course'])): string {
    return `${name}:${this.random.int(1, name === 'person' ? 5 : 2)}`
  }

  query(): EventQuery {
    const item = (): EventQueryItem => {
      const some = { types: this.random.shuffle(types).slice(this.random.int(1, 2)) }
      const tags = [this.tag()]
      const both = [this.tag('person'), this.tag('course')]
      return this.random.pick([some, { tags }, { tags }, { ...some, tags }, { tags: both }])
    }
    return this.random.chance(0.2) ? [item(), item()] : item()
  }

  /** The events of one append. The first has a secret, by which the history finds them. */
  contents(): Content[] {
    const { random } = this
    const length = random.chance(0.01) ? random.int(30, 70) : random.pick([1, 1, 1, 2, 4])
    return Array.from({ length }, (_, at) => {
      const content = this.content()
      return at > 0 && random.chance(0.1) ? { ...content, payload: '' } : content
    })
  }

  content(): Content {
    const { random } = this
    const secret = Buffer.from(random.bytes(secretLength * 0.75)).toString('base64url')
    const length = random.chance(0.005 + this.largeShare) ? 9000 : random.pick([0, 0, 0, 40, 300])
    const payload = secret.padEnd(length, '.')
    if (random.chance(this.#plainShare)) return { payload }
    return {
      payload,
      ...(random.chance(0.9) && { type: random.pick(types) }),
      tags: [this.tag('person'), this.tag('course')].filter(() => random.chance(0.8)),
      ...(random.chance(0.3) && { metadata: { note: secret } }),
    }
  }

  /** The id of an event of earlier rounds, or one near it. */
  id(): bigint {
    const { random, history } = this
    if (history.events.length === 0 || random.chance(0.05)) return 0n
    return random.pick(history.events).id + BigInt(random.pick([0, 0, 0, 1, -1, 1e9, -1e9]))
  }

  time(): bigint | Date {
    return this.random.chance(0.7) ? this.id() : new Date(Number(this.id() / 1_000_000n))
  }

  sequence(topic: string): number {
    return this.random.int(0, (this.history.of(topic).at(-1)?.sequence ?? 0) + 2)
  }

  place(topics: ReadTopics, reverse = false): Place {
    if (isOneTopic(topics) && this.random.chance(0.3)) return this.sequence(topics)
    if (!reverse && this.random.chance(0.2)) return { after: this.id() }
    return this.random.chance(0.75) ? this.time() : this.random.pick(['start', 'end'] as const)
  }
}
