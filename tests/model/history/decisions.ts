/** Judges why the log has stored, refused or repeated an append. */
import type { AppendConditions, Expectation, IdempotencyOptions, Receipt } from '@goethe/core'
import { check } from '../check.js'
import { promiseFor } from './answers.js'
import type { Append, History } from './history.js'
import { type Span, isBefore } from './span.js'
import { type Content, type Selection, type StoredEvent, selects } from './stored-event.js'

export interface Entry extends AppendConditions, IdempotencyOptions {
  topic: string
  payloads: readonly Content[]
}

/** Has the form of a client's own producer. The log does not compare its repetitions, which have new events here. */
export const clientProducer = '1-2-3-4.0'

/** Checks the conditions of a stored append against the events that stand before it. */
export function judgeStored(history: History, { entries, firstEvents, span }: Append): void {
  const promise = 'A condition is true at its place'
  for (const [at, first] of firstEvents.entries()) {
    const entry: Entry = entries[at]!
    const { topic, expect, unless, producer } = entry
    const { previous } = firstEvents.find((event) => event.topic === topic)!
    check(promise, isMet(expect, previous), first, 'expected', expect, 'but follows', previous)
    for (const event of eventsAfter(history, entry)) {
      if (event.id > first.id || event.stored === span) continue
      const forbids = event.staysIn({ ...forbidden(entry), withoutCopies: true }, span)
      check(promiseFor(event, promise), !forbids, first, { unless }, 'stands behind', event)
    }
    const [last] = producedUpTo(history, entry, previous)
    const isNext = last === undefined || last.sequence + 1 === producer!.sequence
    check('Retries are safe', isNext, first, producer, 'follows', last)
  }
}

/** Checks that no later call to the same topic has overtaken an append. */
export function judgeTurn(history: History, call: Append): void {
  for (const first of call.firstEvents) {
    const overtaking = history
      .of(first.topic)
      .find((event) => event.id < first.id && hasTurnBefore(call, callOf(history, event)))
    check('One order', overtaking === undefined, overtaking, 'overtakes', first)
  }
}

/** Checks that an append which stored nothing had a reason. `answer` is a code, or repeated receipts. */
export function judgeNotStored(
  history: History,
  call: Append,
  answer: string | readonly Receipt[],
): void {
  const { entries, span } = call
  const isExplained = (entry: Entry, at: number, last: StoredEvent | undefined): boolean => {
    const since = { begun: last?.stored.begun ?? 0, ended: span.ended }
    if (last && history.mayBeDeleted(entry.topic, since)) {
      const isGone = history.deletions.some(({ topic, isDone, span: own }) => {
        return topic === entry.topic && isDone && isBefore(last!.stored, own) && isBefore(own, span)
      })
      if (!isGone) return true
      last = undefined
    }
    if (answer === 'GOETHE_CONFLICT') {
      if (!isMet(entry.expect, last) || mayOutliveTopic(history, entry, span)) return true
      return eventsAfter(history, entry).some((event) => event.mayBeIn(forbidden(entry), span))
    }
    const produced = producedUpTo(history, entry, last)
    const same = produced.find(({ sequence }) => sequence === entry.producer!.sequence)
    if (typeof answer !== 'string') {
      const { firstId, count } = answer[at]!
      if (firstId !== same?.first.id || count !== same.count) return false
      return entry.producer!.id === clientProducer || count === entry.payloads.length
    }
    // The log refuses an `appendAll` that repeats only some of its entries, and other events under a known sequence.
    if (same !== undefined) return entries.length > 1 || entry.producer!.id !== clientProducer
    return produced.length > 0 && produced[0]!.sequence + 1 !== entry.producer!.sequence
  }
  const hasReason = entries.map((entry, at) =>
    endsAt(history, entry.topic, call).some((last) => isExplained(entry, at, last)),
  )
  if (typeof answer === 'string')
    check('A refusal has a reason', hasReason.includes(true), answer, span, entries)
  else check('Retries are safe', !hasReason.includes(false), entries, 'got', answer)
}

/** The events with which a topic may have ended when a call got its turn. With one queue, there is only one. */
function endsAt(history: History, topic: string, call: Append): (StoredEvent | undefined)[] {
  const events = history.of(topic)
  const first = events.findLastIndex((event) => hasTurnBefore(callOf(history, event), call))
  const ends = [events[first]]
  for (const event of events.slice(first + 1)) {
    if (hasTurnBefore(call, callOf(history, event))) break
    ends.push(event)
  }
  return ends
}

function hasTurnBefore(one: Append, other: Append): boolean {
  return one.queue === other.queue
    ? one.span.begun < other.span.begun
    : isBefore(one.span, other.span)
}

function callOf(history: History, { stored }: StoredEvent): Append {
  return history.appends.find(({ span }) => span === stored)!
}

function isMet(expect: Expectation | undefined, last: StoredEvent | undefined): boolean {
  if (expect === 'empty' || expect === 0) return last === undefined
  if (expect === 'exists') return last !== undefined
  return expect === undefined || expect === last?.sequence || expect === last?.id
}

/** Whether the topic of an entry may have been deleted after the last event that its caller knows. */
function mayOutliveTopic(history: History, entry: Entry, call: Span): boolean {
  const { topic, expect, unless } = entry
  if (expect !== 'exists' || !unless?.after || !selects(forbidden(entry).topics, topic))
    return false
  const known = history.events.find(({ id }) => id === unless.after)
  return history.mayBeDeleted(topic, { begun: known?.stored.begun ?? 0, ended: call.ended })
}

function forbidden({ topic, unless }: Entry): Selection {
  return { topics: unless!.in ?? topic, match: unless!.match }
}

function eventsAfter(history: History, { unless }: Entry): StoredEvent[] {
  return unless ? history.events.filter(({ id }) => id > (unless.after ?? 0n)) : []
}

/** The appends of an entry's producer to its topic, from an event back to the topic's first one. */
function producedUpTo(history: History, { producer }: Entry, last: StoredEvent | undefined) {
  const produced: { first: StoredEvent; sequence: number; count: number }[] = []
  for (let first = last; first && producer; first = first.previous) {
    const { entries, firstEvents } = callOf(history, first)
    const entry: Entry | undefined = entries[firstEvents.indexOf(first)]
    if (entry?.producer?.id !== producer.id) continue
    produced.push({ first, sequence: entry.producer.sequence, count: entry.payloads.length })
  }
  return produced
}
