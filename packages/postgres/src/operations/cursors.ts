/** The operations of cursors.sql, holds.sql, missed-events.sql, retry-now.sql, cursor-lag.sql, cursor-list.sql and description.sql. */
import type {
  ConsumerDescription,
  CursorDescription,
  TopicSelector,
} from '@goethe/core/internal/api'
import type { FoundBacklog } from '@goethe/core/internal/consumer'
import type { CursorName, Flag, Id, SeekTarget, Query } from './fields.js'

export interface CursorOperations {
  begin_cursor: {
    request: CursorName & {
      to?: SeekTarget | undefined
      isStart?: Flag
      refusesMissed?: Flag
      hold?: boolean | undefined
      boundedHold?: Flag
      query?: Query
    }
    answer:
      | (StoredPosition & { session: number; removal?: string })
      | { movesNotesBack: true }
      | { hasMissed: true }
  }
  commit_cursor: {
    request: CursorName &
      StoredPosition & {
        session?: number | undefined
        hold?: boolean | undefined
        boundedHold?: Flag
        query?: Query
      }
    answer:
      | { session: number }
      | { isFenced: true }
      | { notFound: StoredPosition }
      | { passed: StoredPosition }
  }
  delete_cursor: { request: CursorName; answer: void }
  set_hold: { request: CursorName & { hold: boolean }; answer: boolean | 'new' }
  pause_consumer: { request: CursorName & { isPaused: boolean }; answer: boolean }
  find_delayed: {
    request: CursorName & {
      query?: Query
      id?: Id | undefined
      after?: DelayPosition | undefined
      limit: number
    }
    answer: { ids: readonly Id[]; after: DelayPosition | null } | null
  }
  end_delays: { request: CursorName & { ids: readonly Id[] }; answer: number }
  cursor_position: { request: CursorName; answer: Id | null }
  describe_position: { request: CursorName; answer: (StoredPosition & { updatedAt: Id }) | null }
  missed_to: { request: CursorName & { query?: Query }; answer: Id | null }
  cursor_lag: { request: CursorName & { query?: Query }; answer: number }
  list_cursors: {
    request: {
      limit: number
      topic?: string | undefined
      consumer?: string | undefined
      after?: string | undefined
      prefix?: string | undefined
      among?: readonly TopicSelector[] | undefined
    }
    answer: (Omit<CursorDescription, 'id' | 'updatedAt' | 'oldestWaitingAt' | 'lastLostAt'> & {
      id: Id
      updatedAt: Id
      oldestWaitingAt?: Id
      lastLostAt?: Id
    })[]
  }
  describe_consumer: {
    request: CursorName & { limit: number; backlog?: Flag }
    answer: DescribedConsumer
  }
}

export interface StoredPosition {
  readonly id: Id
  readonly sequence: number
}

export interface DelayPosition {
  readonly dueAt: Id
  readonly id: Id
}

interface DescribedConsumer {
  readonly instances: number
  readonly isPaused: boolean | null
  readonly limit: ConsumerDescription['limit'] | null
  readonly running: readonly RunningDelivery[]
  readonly delayed: readonly DelayedDelivery[]
  readonly handled: ConsumerDescription['handled'] | null
  /** Null unless the request asks for it. */
  readonly backlog: StoredBacklog | null
}

export interface StoredBacklog extends Omit<FoundBacklog, 'waiting'> {
  readonly waiting: readonly (ListedEvent & { readonly value: string })[]
}

export interface ListedEvent {
  readonly topic: string
  readonly id: Id
  readonly sequence: number
  /** The metadata of a replayed dead letter, which names its event. */
  readonly letter: string | null
}

interface ListedDelivery extends ListedEvent {
  readonly attempts: number
}

export interface RunningDelivery extends ListedDelivery {
  readonly startedAt: Id
}

export interface DelayedDelivery extends ListedDelivery {
  readonly dueAt: Id
  readonly error: string | null
}
