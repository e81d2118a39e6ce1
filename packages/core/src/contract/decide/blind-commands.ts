/**
 * Refuses *blind* commands: calls of `decide` whose state lacks events that their rule needs, because of a trim, a
 * retention, or a topic that they do not read. These checks make no call of the log.
 */
import type { DecidedWrite, DecisionLog, FoldLog } from '../api/decision-api.js'
import type { EventAttributes } from '../api/event-attributes.js'
import { type SchemaHooks, checkedNewEventKey } from '../api/wrapper-keys.js'
import { checkEvents } from '../append/new-event.js'
import { type CheckedQuery, isMatch } from '../arguments/event-query.js'
import { type CheckedTopics, readsTopic } from '../arguments/position.js'
import { ArgumentError, GoetheError } from '../errors.js'
import { retentionsOf } from '../removal/known-retentions.js'

/** An object that stands in for a log during one decision has that log under this key. */
export const underlyingLog: unique symbol = Symbol.for('@goethe/core/underlying-log')

interface CheckedLog extends DecisionLog, Partial<SchemaHooks> {
  [underlyingLog]?: CheckedLog
}

const refusals = new WeakSet<object>()
const refusedRetentions = new WeakSet<object>()

/** True for the errors of this file. The program or a retention must change, so they are no outcome of a command. */
export function isBlindCommand(error: unknown): error is Error {
  return refusals.has(error as object)
}

/** True for the one of those errors that ends when somebody lifts a retention. */
export function isRefusedRetention(error: unknown): boolean {
  return refusedRetentions.has(error as object)
}

/** The error for a state that lacks the first events of one of these topics. */
export function trimmedHistory(topics: readonly string[]): GoetheError {
  const [topic] = topics
  const message =
    `A trim or a retention has removed events of topic '${topics.join("' or '")}', so the state would lack them. ` +
    "If the remaining events are enough, as after closing the books, pass 'skipTrimmed: true'"
  const details = topics.length === 1 ? { topic: topic! } : {}
  return refusal(new GoetheError('GOETHE_EVENT_NOT_FOUND', message, { details }))
}

/** The error for a state with a query, if one of these topics has a retention. */
export function limitedHistory(topics: readonly string[]): ArgumentError {
  const error = new ArgumentError(
    `This state reads topic '${topics.join("' or '")}', whose retention would make it forget old events. Remove the ` +
      "retention, or keep the state's events in another topic and name that in the option 'in'. Pass 'skipTrimmed: true' " +
      'only if the state needs just the recent events of this topic',
  )
  refusedRetentions.add(error)
  return refusal(error)
}

/** Those of the topics on which this program has set a retention. */
export function knownRetentions(log: FoldLog, topics: readonly string[]): string[] {
  const retentions = retentionsOf((log as CheckedLog)[underlyingLog] ?? log)
  return retentions === undefined ? [] : topics.filter((topic) => retentions.has(topic))
}

/**
 * Throws ArgumentError if an event fits the query, but goes to a topic that the command does not read. An event of
 * `others` may be a copy or a mail with the same tags, so it passes if later commands see another event in its place.
 */
export function checkUnreadEvents(
  log: CheckedLog,
  ownTopic: string,
  read: CheckedTopics,
  query: CheckedQuery,
  { events, others }: DecidedWrite,
): void {
  const fitting = (given: DecidedWrite['events']): EventAttributes[] => {
    if (given.length === 0) return []
    const source = log[underlyingLog] ?? log
    // A schema may add tags.
    const { attributes = [] } = checkEvents(
      given.map((one) => source[checkedNewEventKey]?.(one) ?? one),
    )
    return attributes.filter((own): own is EventAttributes => isMatch(query, own))
  }
  if (!readsTopic(read, ownTopic) && fitting(events).length > 0) throw unreadTopic(ownTopic)
  if (others === undefined) return
  const isSeen = (unread: EventAttributes): boolean => {
    // Without tags, the topic tells whose event it is, as for the deposit of a transfer.
    const countsByType = query.items.some(
      (item) =>
        item.types !== undefined && item.tags.length > 0 && isMatch({ items: [item] }, unread),
    )
    return [{ topic: ownTopic, events }, ...others]
      .filter(({ topic }) => readsTopic(read, topic))
      .some((part) =>
        fitting(part.events).some(({ type }) => !countsByType || type === unread.type),
      )
  }
  for (const other of others) {
    if (!readsTopic(read, other.topic) && !fitting(other.events).every(isSeen))
      throw unreadTopic(other.topic)
  }
}

function unreadTopic(topic: string): ArgumentError {
  return refusal(
    new ArgumentError(
      `An event of this command fits its 'match', but 'in' leaves out its topic '${topic}', so later commands ` +
        "would ignore the event. If it counts for this state, add the topic to 'in'. Otherwise narrow the 'types' or 'tags' of 'match'",
    ),
  )
}

function refusal<Thrown extends Error>(error: Thrown): Thrown {
  refusals.add(error)
  return error
}
