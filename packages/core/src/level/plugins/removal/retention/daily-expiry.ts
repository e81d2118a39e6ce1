/**
 * Once a day, redacts the events that exceed the age of their retention, but lie behind younger ones, so that no trim
 * can remove them. Only a topic whose times are out of order has such events. The rules are in the contract's
 * `expired-events.ts`, and this class applies them to each topic of this engine.
 */
import type { Retention } from '../../../../contract/api/topic-api.js'
import type { ExpiryProgress } from '../../../../contract/format/expiry-progress.js'
import { encodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { type ExpiringTopic, redactExpired } from '../../../../contract/removal/expired-events.js'
import type { RetentionTime } from '../../../../contract/removal/retention-time.js'
import { isSameDay } from '../../../../contract/removal/unmoved-holds.js'
import { lower } from '../../../../contract/time/places.js'
import { isInOrder } from '../../../../contract/time/time-trims.js'
import { redactStored } from '../erasure/redact-block.js'
import type { TrimContext } from '../trim-context.js'
import { firstUnpassed } from '../trim-holds.js'
import { unlessDamaged } from '../trim/aged-events.js'
import { isFollowing } from '../trim/following-letters.js'
import { dropPrevented } from '../trim/prevented-events.js'

export class DailyExpiry {
  readonly #context: TrimContext
  readonly #time: RetentionTime
  /** When this process has last finished all topics. */
  #doneAt: bigint | undefined
  /** The topics that have got an age since their last visit. They do not wait for the next day. */
  readonly #changed = new Set<string>()

  constructor(context: TrimContext, time: RetentionTime) {
    this.#context = context
    this.#time = time
  }

  noteRetention(topic: string, retention: Retention | null): void {
    if (retention?.ageMs === undefined) this.#changed.delete(topic)
    else this.#changed.add(topic)
  }

  /** Takes the topics with a retention. */
  async run(topics: Iterable<string>, isInterrupted: () => boolean): Promise<void> {
    const { format, lists, states } = this.#context
    const now = this.#time.now()
    if (!format.has('times')) return this.#changed.clear()
    const doneAt = this.#doneAt
    const isDone = doneAt !== undefined && isSameDay(doneAt, now)
    // If this run stops early, the next one visits all topics.
    this.#doneAt = undefined
    for (const topic of isDone ? [...this.#changed] : topics) {
      if (isInterrupted()) return
      this.#changed.delete(topic)
      if ((await isInOrder(lists, topic).catch(unlessDamaged)) !== false) continue
      const { retention, expiry } = (await states.load(topic)).record ?? {}
      if (retention?.ageMs === undefined || (await isFollowing(this.#context, topic))) continue
      await redactExpired(this.#expiring(topic, retention.ageMs, expiry), this.#time, isInterrupted)
    }
    if (!isInterrupted()) this.#doneAt = isDone ? doneAt : now
  }

  #expiring(topic: string, ageMs: number, progress: ExpiryProgress | undefined): ExpiringTopic {
    const context = this.#context
    const { store, states, committer } = context
    return {
      ageMs,
      progress,
      read: (options) => context.readPeriod(topic, options),
      async passedId(throughId) {
        const endId = lower(throughId, context.lastId())
        const reader = await firstUnpassed(context, topic, endId)
        if ((await states.load(topic)).record?.retention?.ageMs !== ageMs) return 0n
        return lower(reader?.id ?? endId, endId)
      },
      async redact(ids, redact) {
        await dropPrevented(context, topic, ids.at(-1)!, 'edit')
        const events = ids.map((id) => ({ topic, id }))
        await redactStored(context, events, redact)
      },
      store: (expiry) =>
        committer.change(async () => {
          const { record } = await states.load(topic)
          if (record === undefined) return []
          const value = encodeTopicRecord({ ...record, expiry })
          return [{ type: 'put', key: store.keyspaces.topics.key(topic), value }]
        }),
    }
  }
}
