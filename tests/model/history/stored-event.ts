import { inspect } from 'node:util'
import type { EventQuery, LogEvent, ReadTopics } from '@goethe/core'
import { type Span, isBefore, mayBeBefore, never } from './span.js'

/** An event to append. Its payload begins with a secret that no other event has, or is empty. */
export interface Content {
  readonly payload: string
  readonly type?: string
  readonly tags?: readonly string[]
  readonly metadata?: Readonly<Record<string, unknown>>
}

export const secretLength = 12

/** The events that a read, a condition or a consumer is about. */
export interface Selection {
  readonly topics: ReadTopics
  readonly match?: EventQuery | undefined
  /** Leaves out dead letters of events in these topics. Default: if there is a query. */
  readonly withoutCopies?: boolean
}

/** An event that the log has or once had, and when that changed. */
export class StoredEvent {
  readonly topic: string
  readonly id: bigint
  readonly sequence: number
  /** When it happened, in UNIX milliseconds; undefined until times.ts knows that. */
  timeMs: number | undefined
  removed: Span = never
  redacted: Span = never
  tagsIfRedacted: readonly string[] = []
  /** The event with the sequence before. */
  previous: StoredEvent | undefined

  constructor(
    place: Pick<LogEvent, 'topic' | 'id' | 'sequence'>,
    readonly content: Content,
    /** The events of one atomic append have the same object here. */
    readonly stored: Span,
    /** For a dead letter: the event that was given up, and by whom. */
    readonly origin?: { readonly event: StoredEvent; readonly consumer: string },
  ) {
    this.topic = place.topic
    this.id = place.id
    this.sequence = place.sequence
  }

  /** The events that a dead letter copies, the nearest first. A dead letter can get one of its own. */
  get originals(): StoredEvent[] {
    return this.origin ? [this.origin.event, ...this.origin.event.originals] : []
  }

  get secret(): string {
    return this.content.payload.slice(0, secretLength)
  }

  /** Whether a call may find it. */
  mayBeIn(selection: Selection, call: Span): boolean {
    if (!mayBeBefore(this.stored, call) || isBefore(this.removed, call)) return false
    return this.isOf(selection, isBefore(this.redacted, call))
  }

  /** Whether a call must find it. */
  mustBeIn(selection: Selection, call: Span): boolean {
    return isBefore(this.stored, call) && this.staysIn(selection, call)
  }

  /** Whether nothing took it out of the selection before the call ended. */
  staysIn(selection: Selection, call: Span): boolean {
    if (mayBeBefore(this.removed, call)) return false
    return this.isOf(selection, mayBeBefore(this.redacted, call))
  }

  isOf(selection: Selection, asRedacted = false): boolean {
    const { topics, match, withoutCopies = match !== undefined } = selection
    if (!selects(topics, this.topic)) return false
    if (withoutCopies && this.originals.some(({ topic }) => selects(topics, topic))) return false
    const own = asRedacted ? this.tagsIfRedacted : (this.content.tags ?? [])
    if (match === undefined) return true
    return [match].flat().some(({ types, tags = [] }) => {
      const hasType = types === undefined || types.some((type) => type === this.content.type)
      return hasType && tags.every((tag) => own.includes(tag))
    })
  }

  [inspect.custom](): string {
    const { type, tags = [] } = this.content
    const spans = (['stored', 'redacted', 'removed'] as const)
      .filter((name) => this[name].begun < Infinity)
      .map((name) => `${name} ${this[name].begun}-${this[name].ended}`)
    const copy = this.origin && `copy of ${this.origin.event.id}`
    const facts = [this.id, `at ${this.timeMs}`, type, ...tags, copy, ...spans].filter(Boolean)
    return `${this.topic.slice(0, 8)}#${this.sequence} (${facts.join(', ')})`
  }
}

export function selects(topics: ReadTopics, topic: string): boolean {
  if (typeof topics === 'string') return topics === '*' || topics === topic
  return 'prefix' in topics ? topic.startsWith(topics.prefix) : topics.includes(topic)
}

export function isOneTopic(topics: ReadTopics): topics is string {
  return typeof topics === 'string' && topics !== '*'
}

export function looksRedacted({ payload, metadata }: LogEvent): boolean {
  return payload.length === 0 && metadata?.['redacted'] !== undefined
}
