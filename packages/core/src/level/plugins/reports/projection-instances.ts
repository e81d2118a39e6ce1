/** Knows which instances of projections run. This is only in memory, so a heartbeat writes nothing. */
import type { CheckedReport } from '../../../contract/arguments/projection-report.js'
import { type Clock, elapsedMsOf } from '../../../contract/clock.js'
import type { StoredReport } from '../../../contract/format/projection-record.js'
import {
  projectionInstancesMax,
  projectionSilenceMs,
  projectionsMax,
} from '../../../contract/limits.js'

interface Instances {
  /** Until when each counts, by their ids, in the order of their last reports. */
  readonly running: Map<string, number>
  /** Until then, an instance may run that `running` lacks. */
  unsureUntilMs: number
}

export class ProjectionInstances {
  readonly #projections = new Map<string, Instances>()
  /** The keys of the projections without a stored report, the oldest first. */
  readonly #unlisted = new Set<string>()
  readonly #elapsedMs: () => number
  /** Instances need time to find a log that has just opened. */
  readonly #foundAtMs: number

  constructor(clock: Clock) {
    this.#elapsedMs = elapsedMsOf(clock)
    this.#foundAtMs = this.#elapsedMs() + projectionSilenceMs
  }

  /** `before` is undefined for the first report of a projection. */
  note(key: string, { instance }: CheckedReport, before: StoredReport | undefined): void {
    const instances = this.#projections.getOrInsertComputed(key, () => ({
      running: new Map(),
      unsureUntilMs: before === undefined ? -Infinity : this.#foundAtMs,
    }))
    this.#unlisted.delete(key)
    // A program without heartbeats may run for any time in silence.
    if (instance === undefined || before?.hasInstance === false) instances.unsureUntilMs = Infinity
    if (instance === undefined) return
    const { running } = instances
    running.delete(instance.id)
    if (!instance.isRunning) return
    running.set(instance.id, this.#elapsedMs() + projectionSilenceMs)
    for (const [id, untilMs] of running) {
      if (running.size <= projectionInstancesMax) break
      running.delete(id)
      instances.unsureUntilMs = Math.max(instances.unsureUntilMs, untilMs)
    }
  }

  /** Keeps the running instances, because another one may list their projection before their next heartbeat. */
  noteUnlisted(key: string): void {
    const instances = this.#projections.get(key)
    if (instances === undefined) return
    instances.unsureUntilMs = -Infinity
    this.#unlisted.add(key)
    for (const oldest of this.#unlisted) {
      if (this.#unlisted.size <= projectionsMax) break
      this.#unlisted.delete(oldest)
      this.#projections.delete(oldest)
    }
  }

  /** Undefined if the log cannot tell. */
  isRunning(key: string, report: StoredReport): boolean | undefined {
    const nowMs = this.#elapsedMs()
    const instances = this.#projections.get(key)
    for (const untilMs of instances?.running.values() ?? []) {
      if (nowMs < untilMs) return true
    }
    const isSure = report.hasInstance && nowMs >= (instances?.unsureUntilMs ?? this.#foundAtMs)
    return isSure ? false : undefined
  }
}
