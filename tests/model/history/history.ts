/**
 * Every event that the log ever stored, in the order of the ids. Receipts and a read of the whole log
 * after each round tell which these are. Each difference between two such reads needs a call that
 * explains it.
 */
import type {
  DeadLetterOrigin,
  IdempotencyOptions,
  LogEvent,
  Receipt,
  TimeInput,
} from '@goethe/core'
import { check } from '../check.js'
import {
  type ScheduledEvent,
  dueTopic,
  recurringContent,
  recurringTopic,
} from './scheduled-event.js'
import { type Span, isBefore, mayBeBefore, never, overlap } from './span.js'
import { type Content, StoredEvent, looksRedacted } from './stored-event.js'
import { type ClockSince, expectTime, judgeTime, mayBeOutOfOrder, msOf } from './times.js'

/** A call of `append` or `appendAll`. */
export interface Append {
  readonly span: Span
  readonly entries: readonly (IdempotencyOptions & {
    readonly topic: string
    readonly payloads: readonly Content[]
    readonly time?: TimeInput | undefined
  })[]
  /** Calls with the same object here get their turns in the order in which they began. */
  readonly queue: object
  outcome: readonly Receipt[] | 'refused' | 'unknown'
  /** After the round: the first event of each entry, or none if nothing was stored. */
  firstEvents: StoredEvent[]
  /** True for a batch with keys. Each entry is one event of it, and `firstEvents` lacks those that were skipped. */
  readonly skips?: true
}

/** A call that removes or redacts events. */
export interface Change {
  readonly span: Span
  mayReach(event: StoredEvent): boolean
  /** Asked only about events that it may reach, and that were stored before it began. */
  mustReach(event: StoredEvent): boolean
}

/** A call of `deleteTopic`. */
export interface Deletion {
  readonly topic: string
  readonly span: Span
  readonly ifUnused: boolean
  isDone: boolean
  /** True if a condition has kept the topic and its cursors. Some of its events may be gone. */
  isRefused: boolean
}

/** A retention by age. Its span is the time in which the log may have it. */
export interface Age {
  readonly topic: string
  readonly span: Span
  /** No floor that it has given is later. */
  floorMs(): number
}

export class History {
  readonly events: StoredEvent[] = []
  readonly appends: Append[] = []
  readonly scheduled: ScheduledEvent[] = []
  readonly removals: Change[] = []
  /** True if an earlier round has had one. */
  hadRemovals = false
  readonly redactions: Change[] = []
  readonly deletions: Deletion[] = []
  readonly ages: Age[] = []
  /** The events that the log had after the last round. */
  present: StoredEvent[] = []
  readonly #byId = new Map<bigint, StoredEvent>()
  #lastScan: Span = { begun: 0, ended: 0 }

  /** `keptTags`: the names of the tags that all redactions keep. */
  constructor(
    readonly keptTags: readonly string[],
    private readonly clockSince: ClockSince,
    /** False for an earlier release, which moves the times that do not fit its ids. */
    private readonly keepsTimes: boolean,
  ) {}

  get lastId(): bigint {
    return this.events.at(-1)?.id ?? 0n
  }

  of(topic: string): StoredEvent[] {
    return this.events.filter((event) => event.topic === topic)
  }

  /** The stored event that a reader got. */
  find(event: LogEvent): StoredEvent {
    const stored = this.#byId.get(event.id)
    check('Readers see stored events only', stored !== undefined, 'a reader got', event)
    judgeTime(event, stored, this.keepsTimes ? this.clockSince : () => undefined)
    return stored
  }

  mayBeDeleted(topic: unknown, during: Span): boolean {
    return this.deletionsOf(topic, during).some(({ isRefused }) => !isRefused)
  }

  /** True if a deletion may have removed the holds of a topic, or events that they hold. */
  mayLoseHolds(topic: unknown, during: Span): boolean {
    return this.deletionsOf(topic, during).some(({ ifUnused }) => !ifUnused)
  }

  deletionsOf(topic: unknown, during: Span): Deletion[] {
    return this.deletions.filter((one) => one.topic === topic && overlap(one.span, during))
  }

  /** Whether a seek, a period or a histogram may leave an event out for its age. expiry/ checks that they must. */
  mayHaveExpired(event: StoredEvent, call: Span): boolean {
    const isTooOld = ({ topic, span, floorMs }: Age): boolean =>
      topic === event.topic && overlap(span, call) && (event.timeMs ?? -Infinity) < floorMs()
    return this.ages.some(isTooOld) && this.of(event.topic).some(mayBeOutOfOrder)
  }

  /** When an event was redacted together with all its copies. */
  erasureOf(event: StoredEvent): Span {
    return effectOf(this.redactions, event.originals.at(-1) ?? event)
  }

  /**
   * Takes in a round. `all` is the whole log, read while nothing else ran. After a repair, `isExcused` names the
   * events about which `all` proves nothing. Returns those of them that have gone although nobody removed them.
   */
  update(
    all: readonly LogEvent[],
    scan: Span,
    isExcused: (event: StoredEvent) => boolean = () => false,
  ): StoredEvent[] {
    const count = this.events.length
    for (const append of this.appends) {
      if (isBefore(this.#lastScan, append.span)) this.#addAppend(append, all, scan)
    }
    for (const event of all)
      if (event.topic === recurringTopic && !this.#byId.has(event.id))
        this.#addOccurrence(event, scan)
    const others = all.filter(({ id }) => !this.#byId.has(id))
    for (const event of others) if (event.topic === dueTopic) this.#addScheduled(event, scan)
    for (const event of others) if (event.topic !== dueTopic) this.#addDeadLetter(event, scan)
    const added = this.events.splice(count).sort((one, other) => Number(one.id - other.id))
    for (const event of added) this.#putLast(event)

    const found = new Map(all.map((event) => [this.find(event).id, event]))
    const removals = this.removals.splice(0)
    this.hadRemovals ||= removals.length > 0
    const lost: StoredEvent[] = []
    for (const event of [...this.present, ...added]) {
      const removal = effectOf(removals, event)
      if (isExcused(event)) {
        this.#noteRedaction(event, undefined, scan)
        event.removed = removal
        if (!found.has(event.id) && removal.begun === Infinity) lost.push(event)
        continue
      }
      this.#noteRedaction(event, found.get(event.id), scan)
      noteRemoval(event, removal, found.has(event.id), scan)
    }
    this.present = this.events.filter(({ id }) => found.has(id))
    this.#lastScan = scan
    return lost
  }

  #addAppend(append: Append, all: readonly LogEvent[], scan: Span): void {
    const { entries, outcome, span } = append
    if (outcome === 'unknown') span.ended = scan.begun - 0.5
    if (append.skips) return this.#addKeyedBatch(append, all)
    if (this.#senderOfEvents(append) !== append) return
    // A repeated receipt is that of another call, or of the client's first attempt at this one.
    const firsts =
      typeof outcome === 'string' || outcome[0]!.repeated
        ? entries.flatMap(({ topic, payloads }) =>
            all.filter((event) => event.topic === topic && event.text() === payloads[0]!.payload),
          )
        : outcome.map(({ firstId, firstSequence }) => ({ id: firstId, sequence: firstSequence }))
    if (outcome === 'refused') {
      check('Unknown outcomes have their own codes', firsts.length === 0, 'refused:', firsts)
    }
    if (firsts.length === 0) return
    check('All or nothing', firsts.length === entries.length, entries, 'left', firsts)
    append.firstEvents = entries.map(({ topic, payloads, time }, entry) => {
      const { id, sequence } = firsts[entry]!
      const events = payloads.map((content, at) => {
        const place = { topic, id: id + BigInt(at), sequence: sequence + at }
        return new StoredEvent(place, content, span)
      })
      const given = typeof time === 'bigint' ? msOf(time) : undefined
      for (const event of events) {
        this.#add(event)
        if (given === undefined || this.keepsTimes) expectTime(event, given, this.clockSince)
      }
      return events[0]!
    })
  }

  #addKeyedBatch(append: Append, all: readonly LogEvent[]): void {
    for (const { topic, payloads, time } of append.entries) {
      const found = all.find((one) => one.topic === topic && one.text() === payloads[0]!.payload)
      if (found === undefined) continue
      check(
        'Unknown outcomes have their own codes',
        append.outcome !== 'refused',
        'refused:',
        found,
      )
      const event = new StoredEvent(found, payloads[0]!, append.span)
      this.#add(event)
      expectTime(event, typeof time === 'bigint' ? msOf(time) : undefined, this.clockSince)
      append.firstEvents.push(event)
    }
  }

  /** After an unknown outcome, a decision with a key sends the same events again. Only one of these calls stores them. */
  #senderOfEvents(append: Append): Append {
    const hasStored = ({ outcome }: Append): boolean =>
      typeof outcome !== 'string' && !outcome[0]!.repeated
    if (hasStored(append)) return append
    const same = this.appends.filter(({ entries }) => {
      return entries[0]!.payloads[0] === append.entries[0]!.payloads[0]
    })
    return same.find(hasStored) ?? same.find(({ outcome }) => outcome === 'unknown') ?? append
  }

  #addScheduled(event: LogEvent, scan: Span): void {
    const scheduled = this.scheduled.find(({ content }) => content.type === event.type)
    const isOpen = scheduled !== undefined && scheduled.state !== 'over' && !scheduled.appended
    check('Scheduled events come once', isOpen, event, 'was not waiting')
    const begun = Math.max(this.#lastScan.begun, scheduled.call.span.begun)
    scheduled.appended = new StoredEvent(event, scheduled.content, {
      begun,
      ended: scan.begun - 0.5,
    })
    this.#add(scheduled.appended)
  }

  /** recurrences.ts judges its metadata. */
  #addOccurrence(event: LogEvent, scan: Span): void {
    const stored = { begun: this.#lastScan.begun, ended: scan.begun - 0.5 }
    this.#add(new StoredEvent(event, { ...recurringContent, metadata: event.metadata! }, stored))
  }

  #addDeadLetter(letter: LogEvent, scan: Span): void {
    const origin = letter.metadata?.['deadLetter'] as DeadLetterOrigin | undefined
    const event = origin && this.#byId.get(BigInt(origin.id))
    check('Readers see stored events only', event !== undefined, 'nobody appended', letter)
    const stored = { begun: this.#lastScan.begun, ended: scan.begun - 0.5 }
    this.#add(new StoredEvent(letter, event.content, stored, { event, consumer: origin!.consumer }))
  }

  #add(event: StoredEvent): void {
    check('One order', !this.#byId.has(event.id), 'two events have the id of', event)
    const isKept = (tag: string): boolean => this.keptTags.includes(tag.split(':')[0]!)
    event.tagsIfRedacted = event.content.tags?.filter(isKept) ?? []
    this.#byId.set(event.id, event)
    this.events.push(event)
  }

  #putLast(event: StoredEvent): void {
    const later = this.events.find(({ id, stored }) => {
      return id > event.id || isBefore(event.stored, stored)
    })
    check('One order', later === undefined, event, 'and', later, 'have ids in the wrong order')
    const last = this.events.findLast(({ topic }) => topic === event.topic)
    this.events.push(event)
    const between = { begun: last?.stored.begun ?? 0, ended: event.stored.ended }
    if (event.sequence === 1 && (!last || this.mayBeDeleted(event.topic, between))) return
    check('One order', last?.sequence === event.sequence - 1, event, 'follows', last)
    event.previous = last
  }

  #noteRedaction(event: StoredEvent, found: LogEvent | undefined, scan: Span): void {
    if (event.redacted.ended < Infinity) return
    const erasure = this.erasureOf(event)
    if (found === undefined) event.redacted = erasure
    else if (looksRedacted(found)) {
      check('Events do not change', erasure.begun < Infinity, 'nobody redacted', event)
      event.redacted = endedBefore(scan, erasure)
    } else check('Erasure is finished', !isBefore(erasure, scan), event, 'is whole')
  }
}

function noteRemoval(event: StoredEvent, removal: Span, isThere: boolean, scan: Span): void {
  if (isThere) {
    check('Removals do what they say', !isBefore(removal, scan), event, 'is left by', removal)
    return
  }
  check('Acknowledged events are stored', removal.begun < Infinity, event, 'is gone')
  check('Events do not change', event.previous?.removed !== never, event, 'leaves a gap')
  event.removed = endedBefore(scan, removal)
}

/** From the first change that may reach an event to the end of the first one that must. */
function effectOf(changes: readonly Change[], event: StoredEvent): Span {
  let { begun, ended } = never
  for (const change of changes) {
    const { span } = change
    if (!mayBeBefore(event.stored, span) || !change.mayReach(event)) continue
    begun = Math.min(begun, span.begun)
    if (isBefore(event.stored, span) && change.mustReach(event)) ended = Math.min(ended, span.ended)
  }
  return { begun, ended }
}

function endedBefore(scan: Span, { begun, ended }: Span): Span {
  return { begun, ended: Math.min(ended, scan.begun - 0.5) }
}
