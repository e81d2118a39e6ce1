/** The late events of `expiry.ts`, and what may have become of each. */
import type { LogEvent, NewEvent } from '@goethe/core'
import { check, checkEqual } from '../check.js'
import { msOf } from '../history/times.js'
import type { World } from '../world.js'

export const dayMs = 86_400_000
export const ageMs = 5 * dayMs
export const topic = 'readings'

const promise = 'Removals do what they say'

export interface Reading {
  readonly key: string
  readonly device: string
  readonly timeMs: number
  readonly arrivalMs: number
  /** Whether a call of `redact` may or must have reached it. */
  asked?: 'may' | 'must'
  /** The readers that have got it. */
  readonly seenBy: Set<string>
}

export class Readings {
  /** In the order of their sequences. */
  readonly all: Reading[] = []

  constructor(private readonly world: World) {}

  get nowMs(): number {
    return msOf(this.world.clock.now())
  }

  /** Appends events with these ages. */
  async append(agesMs: readonly number[]): Promise<void> {
    const { world, nowMs } = this
    const added = agesMs.map((age, at) => ({
      key: `reading-${this.all.length + at + 1}`,
      device: `device:${world.random.int(1, 2)}`,
      timeMs: nowMs - age,
      arrivalMs: nowMs,
      seenBy: new Set<string>(),
    }))
    world.trace('append', added)
    await world.log.append(topic, added.map(eventOf))
    this.all.push(...added)
  }

  /** Notes a delivery. Retention must not have redacted an event that this reader has yet to get. */
  deliver(reader: string, event: LogEvent): void {
    const reading = this.all[event.sequence - 1]!
    const isMissed = !reading.seenBy.has(reader) && event.redacted?.reason === 'retention'
    check('No gap, no duplicate', !isMissed || reading.asked !== undefined, reader, 'gets', event)
    reading.seenBy.add(reader)
  }

  /** Judges all that the topic has. Nothing else may run. */
  async judge(readers: readonly string[]): Promise<LogEvent[]> {
    const { log } = this.world
    const events = await log.read(topic, { consistency: 'linearizable' }).toArray()
    const goneCount = this.all.length - events.length
    for (const [at, reading] of this.all.entries()) {
      const event = events[at - goneCount]
      const hasExpired = this.isOld(reading) && this.nowMs - reading.arrivalMs >= dayMs
      if (event === undefined) {
        check(promise, hasExpired, reading, 'is gone')
        continue
      }
      checkEqual(
        'Events do not change',
        reading,
        [event.sequence, +event.time],
        [at + 1, reading.timeMs],
      )
      if (event.redacted === undefined) {
        check('Erasure is finished', reading.asked !== 'must', reading, 'is whole')
        checkEqual('Events do not change', reading, event.text(), reading.key)
      } else if (event.redacted.reason === 'retention') {
        const isPassed = readers.every((reader) => reading.seenBy.has(reader))
        check(promise, hasExpired && isPassed, 'retention has redacted', reading)
      } else check('Events do not change', reading.asked !== undefined, 'nobody redacted', reading)
    }
    await this.#judgeFloor(events.filter(({ sequence }) => !this.isOld(this.all[sequence - 1]!)))
    return events
  }

  isOld({ timeMs }: Reading, laterMs = 0): boolean {
    return this.nowMs + laterMs - timeMs >= ageMs
  }

  async #judgeFloor(young: readonly LogEvent[]): Promise<void> {
    const { log, random } = this.world
    const sorted = young.toSorted((one, other) => +one.time - +other.time)
    const topics = random.pick([topic, '*', { prefix: 'read' }])
    const since = new Date(0)
    const buckets = await log.histogram(topics)
    const device = `device:${random.int(1, 2)}`
    checkEqual(
      'Events keep their time',
      'the events within the age',
      [
        (await log.read(topics, { since }).toArray()).map(({ sequence }) => sequence),
        (await log.seek(topics, since, { match: { tags: [device] } }))?.sequence,
        buckets.reduce((sum, { count }) => sum + count, 0),
        (await log.describe(topic)).earliestTime,
      ],
      [
        sorted.map(({ sequence }) => sequence),
        sorted.find(({ tags }) => tags.includes(device))?.sequence,
        sorted.length,
        sorted[0]?.time,
      ],
    )
  }
}

export function eventOf({ key, device, timeMs }: Reading): NewEvent {
  return { key, payload: key, tags: [device], time: new Date(timeMs) }
}
