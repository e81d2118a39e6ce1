/** Redacts the expired events that no trim can reach. expiry.sql explains how processes share that work. */
import type { BasicLogApi } from '@goethe/core/internal/api'
import type { Redactor } from '@goethe/core/internal/format'
import { literally } from '@goethe/core/internal/read'
import {
  type ExpiringTopic,
  type RetentionTime,
  redactExpired,
} from '@goethe/core/internal/removal'
import type { LogContext } from '../context.js'
import { textOfId } from '../database/ids.js'
import type { AnswerOf } from '../operations/index.js'
import type { Readers } from '../read/readers.js'
import { erasurePage } from './erasure-page.js'

/** Appends wait while a step redacts so many events. */
const stepEventsMax = 500

export class DailyExpiry {
  readonly #context: LogContext
  readonly #readers: Readers
  readonly #log: Pick<BasicLogApi, 'read'>

  constructor(context: LogContext, readers: Readers, log: Pick<BasicLogApi, 'read'>) {
    this.#context = context
    this.#readers = readers
    this.#log = log
  }

  /** If it stops early, the next run of any process goes on. */
  async run(time: RetentionTime, isOver: () => boolean): Promise<void> {
    const { database, lifecycle } = this.#context
    const isInterrupted = (): boolean => lifecycle.isClosed || isOver()
    const day = { expiredAt: textOfId(time.now()) }
    try {
      const topics = await database.change('expiring_topics', day)
      for (const topic of topics) {
        await redactExpired(this.#expiring(topic), time, isInterrupted)
        if (isInterrupted()) return
      }
      if (topics.length > 0) await database.change('end_expiry', day)
    } catch (error) {
      if (!lifecycle.isClosed) throw error
    }
  }

  #expiring({ topic, ageMs, progress }: AnswerOf<'expiring_topics'>[number]): ExpiringTopic {
    const { database } = this.#context
    return {
      ageMs,
      progress:
        progress === null
          ? undefined
          : { ...progress, throughId: BigInt(progress.throughId), doneAt: BigInt(progress.doneAt) },
      read: (options) => this.#log.read(literally(topic), options),
      passedId: async (id) =>
        BigInt(await database.ask('passed_id', { topic, ageMs, throughId: textOfId(id) })),
      redact: async (ids, redact) => {
        for (let at = 0; at < ids.length; at += stepEventsMax)
          await this.#redact(topic, ids.slice(at, at + stepEventsMax), redact)
      },
      async store({ beforeMs, throughId, doneAt }) {
        const stored = { ageMs, beforeMs, throughId: textOfId(throughId), doneAt: textOfId(doneAt) }
        await database.change('store_expiry', { topic, progress: stored })
      },
    }
  }

  async #redact(topic: string, ids: readonly bigint[], redact: Redactor): Promise<void> {
    const { database } = this.#context
    const source = { search: { ids: ids.map(textOfId) }, topics: { prefix: '' } }
    for (let afterId = '0'; ;) {
      const {
        events,
        isLast,
        afterId: nextId,
      } = await erasurePage(database, { source, redact }, afterId)
      if (events.length > 0) {
        const count = await database
          .change('expire_events', { topic, events })
          .finally(() => this.#readers.noteErasure())
        // Another removal has changed some of them meanwhile.
        if (count < events.length) continue
      }
      if (isLast) return
      afterId = nextId
    }
  }
}
