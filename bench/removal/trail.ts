/** The events of the suite: an audit trail in which each tenant has a topic, and the tenants append in turns. */
import type { Scale } from '../src/scenario'

/** The variable that replaces the number of events. */
const eventsVariable = 'GOETHE_BENCH_EVENTS'

export const eventsPerTopic = 200
export const erasedPerson = 'person:7'

const appendsInFlight = 50
const endMs = Date.UTC(2026, 0, 1)
const periodMs = 400 * 86_400_000

export interface Shape {
  /** Multiplies the events and the topics. */
  factor: number
  /** Whether each turn has its own order of the topics. Otherwise, the same topics share all their commits. */
  isRandom: boolean
}

export interface TrailEvent {
  topic: string
  ms: number
  person: string
  data: { mail: string; number: number; text: string }
}

export class Trail {
  readonly events: number
  /** The names of the topics, in the order in which removals name them. */
  readonly topics: readonly string[]
  /** The topic of each event. */
  readonly #topicsOfEvents: readonly string[]

  constructor(scale: Scale, { factor, isRandom }: Shape) {
    this.events = factor * eventsOf(scale)
    const names = numbers(this.events / eventsPerTopic).map((number) => `tenant-${number}`)
    const order = isRandom ? shuffler() : (all: string[]) => all
    this.topics = order(names)
    this.#topicsOfEvents = numbers(eventsPerTopic).flatMap(() => order(names))
  }

  topicOf(number: number): string {
    return this.#topicsOfEvents[number]!
  }

  /** The time of an event. No two events have the same. */
  msOf(number: number): number {
    return Math.floor(endMs - periodMs * (1 - number / this.events))
  }

  /** All events, in the groups that are appended at the same time. */
  *batches(): Generator<TrailEvent[]> {
    for (let first = 0; first < this.events; first += appendsInFlight)
      yield numbers(appendsInFlight).map((at) => this.#event(first + at))
  }

  #event(number: number): TrailEvent {
    const person = personOf(number)
    const data = { mail: `<${person}>`, number, text: Math.sin(number).toString(36).repeat(12) }
    return { topic: this.topicOf(number), ms: this.msOf(number), person, data }
  }
}

export function personOf(number: number): string {
  return `person:${number % 101}`
}

export function numbers(count: number): number[] {
  return Array.from({ length: count }, (_, number) => number)
}

function eventsOf(scale: Scale): number {
  const events = Number(process.env[eventsVariable] ?? scale.events(100_000))
  if (events >= 10 * eventsPerTopic && events % eventsPerTopic === 0) return events
  throw new Error(
    `${eventsVariable} must be a multiple of ${eventsPerTopic}, and at least ${10 * eventsPerTopic}`,
  )
}

/** Each process gets the same series of orders. */
function shuffler(): (names: string[]) => string[] {
  let state = 1
  const next = (): number => (state = (state * 48_271) % 2_147_483_647)
  return (names) =>
    names
      .map((name) => ({ name, place: next() }))
      .sort((one, other) => one.place - other.place)
      .map(({ name }) => name)
}
