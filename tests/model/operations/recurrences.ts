/** Recurring events. Callers schedule the same ones again and again, and run them before their time. */
import type { Occurrence } from '@goethe/core'
import { check, checkEqual } from '../check.js'
import { recurringContent, recurringTopic } from '../history/scheduled-event.js'
import type { World } from '../world.js'

const promise = 'Scheduled events come once'
const linearizable = { consistency: 'linearizable' } as const
const rules = [
  { stepMs: 7000, options: { key: 'interval', everyMs: 7000 } },
  { stepMs: 60_000, options: { key: 'pattern', cron: '* * * * *', timeZone: 'Europe/Berlin' } },
]

export class Recurrences {
  /** True once a call may have scheduled one. */
  isUsed = false
  readonly #acknowledged = new Set<string>()
  /** The first time of each key, from the first round that has seen it. */
  readonly #firstMs = new Map<string, number>()
  readonly #runs: { key: string; at: string; outcome?: string }[] = []

  constructor(private readonly world: World) {}

  async call(): Promise<void> {
    const { world } = this
    const { random, log } = world
    const { options } = random.pick(rules)
    const { key } = options
    this.isUsed = true
    await world.end(
      world.begin('schedule', options),
      log.schedule(recurringTopic, recurringContent, options),
    )
    this.#acknowledged.add(key)
    const [waiting] = await log.scheduled(recurringTopic, { key, ...linearizable })
    check(promise, waiting !== undefined, key, 'does not wait')
    for (let left = random.int(0, 2); left > 0; left--) {
      const index = this.#runs.push({ key, at: waiting.at.toJSON() }) - 1
      const span = world.begin('runScheduled', waiting.position)
      this.#runs[index]!.outcome = await world.end(
        span,
        log.runScheduled(recurringTopic, waiting.position),
      )
    }
  }

  /** The appended occurrences and the waiting one must follow each other without a gap or an overlap. */
  async judge(): Promise<void> {
    if (!this.isUsed) return
    const { log, way, latestTime } = this.world
    const events = await log.read(recurringTopic, linearizable).toArray()
    const all = events.map(({ metadata }) => metadata!['occurrence'] as Occurrence)
    const latestMs = Math.max(Number(latestTime / 1_000_000n), way.members ? Date.now() : 0)
    for (const { stepMs, options } of rules) {
      const { key } = options
      const own = all.filter((one) => one.key === key)
      const [waiting] = await log.scheduled(recurringTopic, { key, ...linearizable })
      if (waiting === undefined) {
        check(promise, own.length === 0 && !this.#acknowledged.has(key), key, 'is lost')
        continue
      }
      let nextMs = this.#firstMs.get(key) ?? new Date(own[0]?.at ?? waiting.at).getTime()
      this.#firstMs.set(key, nextMs)
      for (const one of own) {
        checkEqual(promise, one, Date.parse(one.at), nextMs)
        const runs = this.#runs.filter((run) => run.key === key && run.at === one.lastAt)
        check(promise, Date.parse(one.lastAt) <= latestMs || runs.length > 0, one, 'is early')
        check(
          promise,
          runs.filter(({ outcome }) => outcome === 'appended').length <= 1,
          one,
          'has run twice',
        )
        nextMs = Date.parse(one.lastAt) + stepMs
      }
      checkEqual(promise, waiting, waiting.at.getTime(), nextMs)
    }
    for (const run of this.#runs) {
      const hasCome = all.some(({ key, at }) => key === run.key && at === run.at)
      check(promise, hasCome || run.outcome === undefined, run, 'has no event')
    }
  }
}
