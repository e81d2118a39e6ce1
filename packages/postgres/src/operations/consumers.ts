/**
 * The requests and results of the routines in instances.sql, consume.sql, rest.sql, idle.sql and dead-letters.sql.
 *
 * - `team` is the session that all workers of a cursor share. A worker with another one is fenced.
 * - `moves` grows when a seek or a new order ends the leases, and `wakes` when waiting workers should call again.
 * - `mark` is the id up to which events may be read, and `change` the number of the log's last change of cursors,
 *   deliveries or scheduled events.
 * - An instance counts as gone after `silenceMs`. Its query and its order then wait for `absenceMs`. After an outage,
 *   all instances get `returnMs` to come back.
 */
import type { TopicSelector } from '@goethe/core/internal/api'
import type { CheckedLimitEach } from '@goethe/core/internal/consumer'
import type { CursorName, Flag, Id, SeekTarget, Query } from './fields.js'

export interface ConsumerOperations {
  join_consumer: {
    /** Without an instance, the call only gives the consumer its position. */
    request: CursorName &
      Partial<InstanceRequest> & {
        from: SeekTarget
        isFromEnd?: Flag
        inherits?: Flag
        inheritsIfNew?: Flag
        hold?: boolean | undefined
        boundedHold?: Flag
      }
    answer:
      | (Joined & {
          warning: JoinWarning | null
          narrowedAfter: Id | null
          hasOldHold: boolean
          lost?: number
        })
      | { waits: true; change: number }
      | { isOvertaken: true }
  }
  consume: {
    request: WorkerRequest &
      Demand & { team: number; call: number; lease: string; settlements: readonly SettlementRow[] }
    answer: ConsumeAnswer
  }
  wakes_of: {
    request: { waiters: readonly Waiter[] }
    answer: { change: number; wakes: readonly boolean[]; dueMs: readonly (number | null)[] }
  }
  heartbeat: {
    request: {
      workers: readonly { name: string; instance: string }[]
      intervalMs: number
      silenceMs: number
      absenceMs: number
    }
    answer: readonly boolean[]
  }
  consumer_rest: {
    request: CursorName & { query?: Query; waitsForRetries?: Flag; stepsMax: number }
    answer: { isIdle: boolean; isBehind: boolean; hasPassed: boolean; change: number }
  }
  catch_up: { request: CursorName & { stepsMax: number }; answer: void }
  settle_letters: {
    request: {
      topic: string
      limit: number
      letters: readonly (CursorName & { id: Id })[]
      within?: readonly TopicSelector[] | undefined
      discards?: Flag
    }
    answer: {
      count: number
      /** How many letters belong to consumers outside `within`. */
      outside: number
      refused: readonly [index: number, refusal: LetterRefusal, owner: string | null][]
    }
  }
}

/** What an instance says about itself in each call. */
export interface InstanceRequest extends CursorName {
  readonly instance: string
  readonly query?: Query
  readonly orderBy?: string | undefined
  readonly limit?: LimitRequest | undefined
  /** The limit for each value of a tag, or for each topic. key-limits.sql applies it. */
  readonly limitEach?: CheckedLimitEach | undefined
  readonly silenceMs: number
  readonly returnMs: number
}

/** A named limit that workers share: a concurrency, or `count` starts in `perMs`. job-limits.sql applies it. */
interface LimitRequest {
  readonly name: string
  readonly concurrency?: number | undefined
  readonly count?: number | undefined
  readonly perMs?: number | undefined
  readonly priority: number
  readonly offerMs: number
  readonly askAgainMs: number
}

export interface Joined {
  readonly team: number
  readonly moves: number
}

/** Only version 7 of the schema sends 'startsAnew', which no process reports. */
type JoinWarning = 'startsAnew' | 'startedTooLate' | 'narrowerHeir'

/** What all calls of a worker have in common. */
export interface WorkerRequest extends InstanceRequest {
  readonly absenceMs: number
  /** Undefined for no bound. */
  readonly maxAttempts?: number | undefined
  readonly lastAttemptAlone?: boolean | undefined
  readonly aloneMs?: number | undefined
  readonly timeoutMs: number
  readonly bytesMax: number
  readonly stepsMax: number
  /** Only in a call that has failed for a long time; see `outlast_restart`. */
  readonly wasCutOff?: Flag
}

/** What a call asks for. */
export interface Demand {
  /** So many events begin now, and `ahead` more are leased as a prefetch. */
  readonly wanted: number
  readonly ahead: number
  readonly searches?: Flag
  /** Leaves the other workers their share of a few events; see `share_of`. */
  readonly shares?: Flag
  /** Only the first lease begins an attempt; see lease.sql. */
  readonly beginsOne?: Flag
  readonly leaves?: Flag
}

/** What a worker does with one lease: the type `settlement` of settle.sql. 'bury' makes a dead letter of the event. */
export interface SettlementRow {
  readonly id: Id
  readonly lease: string
  readonly action: 'ack' | 'bury' | 'return' | 'extend'
  readonly attempts: number
  readonly delay_ms?: number | undefined
  /** JSON. */
  readonly error?: string | undefined
  readonly letter?: {
    readonly topic: string
    readonly metadata: unknown
    readonly originTopics: unknown
    readonly originIds: unknown
    readonly isWhole: boolean
    readonly isDefault?: Flag
    /** Only version 7 of the schema reads this. */
    readonly keepsTime?: true
  }
}

/** The state of the consumer after a call. */
export interface Standing {
  /** True if another call could find further events at once. */
  readonly hasMore: boolean
  /** True if the call has leased the last events that can start. That overrules `hasMore`. */
  readonly isDrained?: boolean
  /** The time until a retry is due, a lease runs out, or the rate of `limitEach` allows a start. */
  readonly dueMs: number | null
  readonly mark: Id
  readonly change: number
  readonly wakes: number
  readonly moves: number
  readonly isPaused: boolean
  /** True if the limit has allowed fewer events than the call wanted. `dueMs` is then the time until its rate allows more. */
  readonly isHeldBack?: true
}

/** The answer of `describe_leases`. */
export interface LeasedEvents {
  readonly lines: string | null
  readonly payloads: string | null
  readonly leases: readonly [
    attempts: number,
    isBegun: boolean,
    isReplay: boolean,
    error: string | null,
    isSuspect?: boolean,
  ][]
}

export interface ConsumeAnswer extends Standing, LeasedEvents {
  readonly fenced?: 'taken' | 'deleted'
  readonly refused: Readonly<Record<number, 'ended' | 'redacted'>>
  readonly hasChanged: boolean
  /** Set if this worker should warn that trims have removed unfinished events; losses.sql counts them. */
  readonly lost?: number
  readonly limitDiffers?: boolean
  readonly limitEachDiffers?: boolean | null
  readonly narrowedAfter: Id | null
}

/** A worker that waits, with what it knows of its cursor. */
export interface Waiter {
  readonly name: string
  readonly team: number
  readonly moves?: number | undefined
  readonly wakes?: number | undefined
  readonly isPaused?: boolean | undefined
  readonly limit?: string | undefined
  readonly instance?: string | undefined
  readonly isHeldBack?: Flag
  /** The events after this id are a reason to call if one of them matches the query. */
  readonly after?: Id | undefined
  readonly skipsTaken?: Flag
  readonly query?: Query
}

type LetterRefusal = 'noConsumer' | 'noWorker' | 'otherTopics'
