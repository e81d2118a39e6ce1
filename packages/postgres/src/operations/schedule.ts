/**
 * The operations of scheduled.sql and due.sql. Each key names a SQL function, with the JSON that it takes and returns.
 * Only JavaScript knows cron patterns, so the process sends a *plan* for each due occurrence of a recurring event.
 */
import type { RunOutcome } from '@goethe/core/internal/api'
import type { WaitingName } from '@goethe/core/internal/append'
import type { Flag, NoRequest, Search } from './fields.js'

export interface ScheduleOperations {
  time_ms: { request: NoRequest; answer: number }
  append_due: {
    request: Plans & {
      limit: number
      bytesMax: number
      /** The recurrences that this process cannot compute, whose events it leaves to others. */
      passed: readonly string[]
      /** The channel. */
      notify?: string | undefined
      /** Set for a call of `appendDue`, which does not wait out the pause after an import. */
      isAsked?: Flag
    }
    answer: DueStep
  }
  list_waiting: {
    request: ScheduledScope & {
      limit: number
      bytesMax: number
      afterMs: number
      afterNumber: number
    }
    answer: { nowMs: number; events: readonly ListedScheduled[] }
  }
  run_waiting: {
    request: { topic: string; key: string; place: string; plan?: Plan | undefined }
    answer: RunOutcome
  }
  move_recurring: { request: { moves: readonly Move[] }; answer: null }
  remove_waiting: {
    request: {
      search: Search
      dryRun: boolean
      throughMs?: number | undefined
      after: ScheduledName | null
      limit: number
    }
    answer: { count: number; after: ScheduledName | null }
  }
}

export interface Occurrence extends WaitingName {
  readonly atMs: number
  readonly order: number
  /** JSON; null if the event does not repeat. */
  readonly recurrence: string | null
}

export interface Plan {
  /** JSON for the event's metadata. */
  readonly occurrence: string
  /** Undefined after the last occurrence. */
  readonly nextMs: number | undefined
}

export interface Plans {
  /** By the name of the occurrence, which is its `atMs` and its `order`. They cover the time up to `plannedMs`. */
  readonly plans: Record<string, Plan>
  readonly plannedMs?: number
}

export type Move = readonly [topic: string, key: string, occurrence: string, atMs: number]

export interface DueStep {
  readonly count: number
  readonly nowMs: number
  readonly lastIdMs: number
  readonly nextMs: number | null
  readonly recurring: readonly Occurrence[]
}

/** One topic with an optional key, or a prefix. */
export interface ScheduledScope {
  readonly topic?: string | undefined
  readonly key?: string | undefined
  readonly prefix?: string | undefined
}

/** The answer of `describe_waiting`. */
export interface ListedScheduled extends Occurrence {
  readonly type: string | null
  readonly tags: string[]
  readonly metadata: string | null
  readonly payload: string
  readonly unless: string | null
}

export type ScheduledName = readonly [topic: string, key: string]
