/**
 * A lease is a worker's exclusive claim on an event, for a limited time. A settlement ends or extends it; see settle.sql.
 * This file decodes leases, decides whether a failure leads to a retry or to a burial, which makes a dead letter, and
 * encodes the settlements. The workers of this process and those of a server's clients share it.
 */
import { LogEvent } from '@goethe/core/internal/api'
import { isMatch, unwantedEventText } from '@goethe/core/internal/arguments'
import type { GoetheError } from '@goethe/core/internal/basics'
import {
  type SettlingAction,
  deadLetterPart,
  interruptedAttemptText,
  isOwedLastAttempt,
  letterTopicOf,
  retryDelayMs,
} from '@goethe/core/internal/consumer'
import { isRedacted, originalOf, storedAttributes } from '@goethe/core/internal/format'
import { eventsOf, rowOf } from '../database/event-rows.js'
import type { LeasedEvents, SettlementRow } from '../operations/consumers.js'
import type { ConsumerContext } from './consumer-context.js'

export interface Lease {
  /** Together with the id of the stored event, this names the lease for any process. */
  readonly token: string
  /** For a replay, this is the dead letter. */
  readonly stored: LogEvent
  readonly attempt: number
  /** False if it was leased ahead, so that the log has not counted the attempt. */
  readonly isBegun: boolean
  /** True if it may have crashed a worker. */
  readonly isSuspect?: boolean | undefined
  readonly isReplay: boolean
  readonly lastError: string | undefined
  /** When the instance asked for it, by the elapsed time of the log's clock. */
  readonly askedAtMs: number
}

export interface Settlement {
  readonly lease: Lease
  readonly action: 'ack' | 'bury' | 'return' | 'extend'
  /** The attempts that have begun. */
  readonly attempts: number
  readonly delayMs?: number | undefined
  readonly error?: string | undefined
  /** Only a dead letter keeps this, and only together with `error`. */
  readonly stack?: string | undefined
  /** The topic of a burial. */
  readonly deadLetter?: string | undefined
  /** Gets the error if the log has not stored it. */
  readonly onEnd?: ((error: GoetheError | undefined) => void) | undefined
}

export function leasesOf(answer: LeasedEvents, token: string, askedAtMs: number): Lease[] {
  return eventsOf(answer.lines, answer.payloads).map((stored, index) => {
    const [attempts, isBegun, isReplay, error, isSuspect] = answer.leases[index]!
    const attempt = isBegun ? attempts : attempts + 1
    const lastError = errorOf(error)
    return { token, stored, attempt, isBegun, isSuspect, isReplay, lastError, askedAtMs }
  })
}

/** Whether a program may begin the event before the log has counted the attempt of a lease that has not begun one. */
export function mayBeginUncounted({ settings }: ConsumerContext, lease: Lease): boolean {
  return lease.isSuspect !== true && lease.attempt < settings.maxAttempts
}

/** What the program gets. Each call returns a new object, so that the program's changes reach no dead letter. */
export function eventOf({ stored, isReplay }: Lease): LogEvent {
  const { id, sequence, topic, payload, attributes: own } = stored
  const attributes = own && storedAttributes(own.type, [...own.storedTags], own.metadataJson)
  const event = new LogEvent(id, sequence, topic, payload, attributes)
  return isReplay ? originalOf(event)! : event
}

/** The log stores an error as JSON, because PostgreSQL refuses some characters. */
export function errorOf(stored: string | null): string | undefined {
  return stored === null ? undefined : (JSON.parse(stored) as string)
}

/** Gives the event back as if it had not been leased. */
export function release(lease: Lease): Settlement {
  return { lease, action: 'return', attempts: lease.attempt - 1 }
}

/** Gives back an event that the program has got, without using an attempt. */
function postponement(lease: Lease, delayMs: number): Settlement {
  return { delayMs, ...release(lease) }
}

/** An ack, a postponement, a retry, or a dead letter. */
export function settlementOf(
  context: ConsumerContext,
  lease: Lease,
  action: SettlingAction,
): Settlement {
  const { settings } = context
  const { attempt: attempts, stored } = lease
  if (action.action === 'ack') return { lease, action: 'ack', attempts }
  if (action.action === 'postpone') return postponement(lease, action.delayMs)
  const { error, permanent, delayMs = retryDelayMs(stored.sequence, attempts, settings) } = action
  if (permanent === true || attempts >= settings.maxAttempts)
    return {
      lease,
      action: 'bury',
      attempts,
      error,
      stack: action.stack,
      deadLetter: letterTopicFor(context, lease),
    }
  return { lease, action: 'return', attempts, error, delayMs }
}

/**
 * The log also leases events that no program must get, so that the instance makes their dead letters. One that is owed a
 * last attempt goes back for it instead.
 */
export function burialOf(context: ConsumerContext, lease: Lease): Settlement | undefined {
  const { settings } = context
  const { match, maxAttempts } = settings
  const { stored, attempt, isReplay, lastError = interruptedAttemptText } = lease
  const burial = { lease, action: 'bury', attempts: Math.max(attempt - 1, 1) } as const
  if (match !== undefined && !isMatch(match, stored.attributes)) {
    // A replayed dead letter returns to its topic, also if the consumer's attempts are endless.
    const deadLetter = isReplay ? stored.topic : letterTopicFor(context, lease)
    return { ...burial, error: unwantedEventText, deadLetter }
  }
  if (attempt <= maxAttempts) return undefined
  if (isOwedLastAttempt(attempt, settings))
    return { lease, action: 'return', attempts: maxAttempts - 1, delayMs: 0 }
  return { ...burial, error: lastError, deadLetter: letterTopicFor(context, lease) }
}

function letterTopicFor(
  { settings: { deadLetter } }: ConsumerContext,
  { stored, isReplay }: Lease,
): string {
  return deadLetter ?? letterTopicOf(((isReplay && originalOf(stored)) || stored).topic)
}

/** The same burial for the event as a redaction has left it. The error may quote what is gone. */
export function withRedacted(burial: Settlement, stored: LogEvent): Settlement {
  return { ...burial, lease: { ...burial.lease, stored }, error: undefined }
}

export function rowOfSettlement(
  { name, settings }: ConsumerContext,
  settlement: Settlement,
): SettlementRow {
  const { lease, action, attempts, delayMs, error, stack, deadLetter } = settlement
  const row = { id: String(lease.stored.id), lease: lease.token, action, attempts }
  if (deadLetter === undefined) return { ...row, delay_ms: delayMs, error: JSON.stringify(error) }
  const givenUp = { ...name, attempts, error, stack, isNamed: settings.deadLetter !== undefined }
  const { attributes, isDefaultLetter } = deadLetterPart(eventOf(lease), deadLetter, givenUp)
  const [, , metadata, , , originTopics, originIds] = rowOf(attributes![0], 0, 0)
  const isWhole = !isRedacted(lease.stored.attributes)
  return {
    ...row,
    letter: {
      topic: deadLetter,
      metadata,
      originTopics,
      originIds,
      isWhole,
      isDefault: isDefaultLetter,
      keepsTime: true,
    },
  }
}
