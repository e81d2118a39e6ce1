/** Warns of commands whose state lacks events that their rule needs. These checks make no call of the log. */
import type { DecidedWrite, DecisionLog } from '../api/decision-api.js'
import { LogEvent } from '../api/log-event.js'
import { checkEvents } from '../append/new-event.js'
import { matchesEvent } from '../arguments/event-match.js'
import { checkQuery } from '../arguments/event-query.js'
import { readsTopic } from '../arguments/position.js'
import { systemClock } from '../clock.js'
import { retentionsOf } from '../removal/known-retentions.js'
import { isFirstCheck, warn } from '../warnings/warn.js'
import type { Basis } from './basis.js'
import { type Definition, trialFold } from './trial-fold.js'
import { Turns } from './turns.js'

/** An object that stands in for a log during one decision has that log under this key. */
export const underlyingLog: unique symbol = Symbol.for('@goethe/core/underlying-log')

/** A log with schemas has this method. It gives a new event the tags that its type declares. */
const checkedNewEvent = Symbol.for('goethe.checkedNewEvent')

interface CheckedLog extends DecisionLog {
  [underlyingLog]?: CheckedLog
  [checkedNewEvent]?(event: unknown): unknown
}

export function warnOfRetention<State>(
  given: CheckedLog,
  ownTopic: string,
  basis: Basis<State>,
): void {
  const log = given[underlyingLog] ?? given
  const { selector, definition } = basis
  const retentions = retentionsOf(log)
  // A prefix may also cover topics that the rule does not need, such as a queue.
  const topics =
    selector.type === 'list'
      ? selector.topics
      : [selector.type === 'topic' ? selector.topic : ownTopic]
  for (const topic of topics) {
    if (!retentions?.has(topic) || !readsTopic(selector, topic)) continue
    warn(
      'GOETHE_COMMAND_ON_RETENTION',
      `A command reads topic '${topic}', which has a retention, so its rule forgets old events. Remove the ` +
        'retention, or silence this warning if the rule needs only recent events',
      { scope: scopeOf(log), subject: nameOf(definition) },
    )
  }
}

/** Call it after the write has been stored. It tries the first event of each type that a command appends. */
export function warnOfUnreadTopic<State>(
  given: CheckedLog,
  ownTopic: string,
  basis: Basis<State>,
  events: DecidedWrite['events'],
): void {
  if (readsTopic(basis.selector, ownTopic)) return
  const log = given[underlyingLog] ?? given
  const [scope, subject] = [scopeOf(log), nameOf(basis.definition)]
  const byType = new Map(events.map((event) => [(event as { type?: string }).type, event]))
  for (const [type, event] of byType) {
    if (!isFirstCheck('GOETHE_UNREAD_TOPIC', scope, `${type} ${subject}`)) continue
    if (!wouldCount(basis, asStored(log, ownTopic, event))) continue
    warn(
      'GOETHE_UNREAD_TOPIC',
      `A command has appended an event to topic '${ownTopic}' that would change its state, but 'in' leaves that ` +
        "topic out, so later commands ignore the event. Add the topic to 'in', or name the types that count in 'match'",
      { scope, subject },
    )
  }
}

/** An order may have the tag of its customer, and still mean nothing to a rule about customers. So `evolve` decides. */
function wouldCount<State>(basis: Basis<State>, event: LogEvent | undefined): boolean {
  const query = checkQuery(basis.options.match)
  if (event === undefined || !matchesEvent(query, event)) return false
  const stateAfter = (...events: LogEvent[]): string | undefined =>
    trialFold(basis.definition, events, () => basis.state)
  const [before, after] = [stateAfter(), stateAfter(event)]
  // Only the types of the query tell whether a state that cannot be copied would change.
  if (before === undefined) return query?.items.every(({ types }) => types !== undefined) === true
  if (after === undefined || after === before) return false
  // Without a query, `evolve` may count whatever its topics have. Then it treats an event without a type alike.
  const { id, sequence, topic, payload } = event
  return query !== undefined || after !== stateAfter(new LogEvent(id, sequence, topic, payload))
}

function asStored(log: CheckedLog, topic: string, event: unknown): LogEvent | undefined {
  try {
    const { payloads, attributes } = checkEvents(log[checkedNewEvent]?.(event) ?? event)
    return new LogEvent(systemClock().now(), 1, topic, payloads[0]!, attributes?.[0])
  } catch {
    // The command has succeeded, whatever a second run of a schema says.
    return undefined
  }
}

/** The same for all wrappers of a log. An object with only a few methods may be new in each call. */
function scopeOf(log: object): object {
  return 'close' in log ? Turns.of(log) : globalThis
}

/** One command may serve thousands of topics, so its source text identifies it. */
function nameOf<State>({ evolve }: Definition<State>): string {
  return String(evolve)
}
