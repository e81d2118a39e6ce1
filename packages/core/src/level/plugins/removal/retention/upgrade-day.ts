/**
 * Release 0.14 counted the age of a late event from its arrival, and later releases count it from the event's own time.
 * So that an upgrade removes nothing by surprise, late events stay for a day after the first opening that follows a
 * change by release 0.14. This class notes when that day begins, and warns of the topics that will lose events.
 */
import type { ReadOptions } from '../../../../contract/api/read-api.js'
import { warnOfBackfill } from '../../../../contract/removal/expired-backfills.js'
import type { RetentionTime } from '../../../../contract/removal/retention-time.js'
import { isInOrder } from '../../../../contract/time/time-trims.js'
import { type UpgradeMeta, upgradeOperation } from '../../../store/meta.js'
import type { StoreOperation } from '../../../store/store.js'
import type { TrimContext } from '../trim-context.js'
import { unlessDamaged } from '../trim/aged-events.js'

export class UpgradeDay {
  readonly #log: object
  readonly #time: RetentionTime
  readonly #stored: UpgradeMeta | undefined
  readonly #context: TrimContext
  /** The day begins again at the next opening unless a write stores this. */
  #unstored: UpgradeMeta | undefined
  #hasWarned = false

  constructor(
    log: object,
    time: RetentionTime,
    stored: UpgradeMeta | undefined,
    context: TrimContext,
  ) {
    this.#log = log
    this.#time = time
    this.#stored = stored
    this.#context = context
  }

  /**
   * Call it at the opening. The log's history has a *span* for each opening that changed it. `spanName` names the last
   * one, if release 0.14 has written it.
   */
  begin(spanName: string | undefined): void {
    const stored = this.#stored
    if (stored !== undefined && (spanName === undefined || spanName === stored.spanName)) return
    this.#unstored = { at: this.#time.noteUpgrade(), spanName: spanName ?? '' }
  }

  /** The operations that store the start of a day that has begun at this opening. */
  operations(): StoreOperation[] {
    return this.#unstored ? [upgradeOperation(this.#context.store, this.#unstored)] : []
  }

  noteStored(): void {
    this.#unstored = undefined
  }

  /** During the day, the first call names those of the topics that lose events earlier. */
  async warnOnce(topics: Iterable<string>, isInterrupted: () => boolean): Promise<void> {
    const upgradedAt = this.#time.recentUpgrade
    if (upgradedAt === undefined || this.#hasWarned) return
    const { byTime, states, readPeriod } = this.#context
    for (const topic of topics) {
      if (isInterrupted()) return
      if (await isInOrder(byTime.lists, topic).catch(unlessDamaged)) continue
      const ageMs = (await states.load(topic)).record?.retention?.ageMs
      if (ageMs === undefined) continue
      const read = (options: ReadOptions) => readPeriod(topic, options)
      await warnOfBackfill(this.#log, { topic, ageMs, read }, upgradedAt)
    }
    this.#hasWarned = true
  }
}
