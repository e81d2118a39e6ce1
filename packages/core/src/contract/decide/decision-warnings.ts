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
import type { Definition } from './trial-fold.js'
import { DecisionQueues } from './decision-queues.js'
import { type SchemaHooks, checkedNewEventKey } from '../api/wrapper-keys.js'

/** An object that stands in for a log during one decision has that log under this key. */
export const underlyingLog: unique symbol = Symbol.for('@goethe/core/underlying-log')

/** For each log, what its last commands have read before they appended to a topic that they do not read. */
const recentCommands = new WeakMap<object, Set<string>>()
const recentCommandsMax = 100

interface CheckedLog extends DecisionLog, Partial<SchemaHooks> {
  [underlyingLog]?: CheckedLog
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

/** Call it after the write has been stored. It checks one event of each type that a command appends. */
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
  // Two commands may share `evolve`. Their tags differ for each entity, so only their types count.
  const wanted = JSON.stringify(basis.options.match, ['types'])
  for (const [type, event] of byType) {
    const command = `${type} ${wanted} ${subject}`
    const isNamed =
      type !== undefined && ["'", '"'].some((quote) => command.includes(quote + type + quote))
    if (!isNamed && !repeatsItself(scope, command, basis)) continue
    if (!isFirstCheck('GOETHE_UNREAD_TOPIC', scope, command)) continue
    const stored = asStored(log, ownTopic, event)
    if (stored === undefined || !matchesEvent(checkQuery(basis.options.match), stored)) continue
    warn(
      'GOETHE_UNREAD_TOPIC',
      `A command has appended an event to topic '${ownTopic}' that it also looks for, but 'in' leaves that ` +
        "topic out, so later commands ignore the event. Add the topic to 'in', or name the types that count in 'match'",
      { scope, subject },
    )
  }
}

/**
 * A tag alone does not show that a command looks for an event: a mail may have the tag of its order. But a command that
 * misses its own events appends again after it has read the same ones. This does not try `evolve` on the event, because a
 * program may rely on which events that function gets.
 */
function repeatsItself<State>(scope: object, command: string, basis: Basis<State>): boolean {
  if (basis.options.match === undefined) return false
  const recent = recentCommands.get(scope) ?? new Set<string>()
  recentCommands.set(scope, recent)
  const key = `${basis.lastId} ${basis.key} ${command}`
  if (recent.has(key)) return true
  if (recent.size >= recentCommandsMax) recent.clear()
  recent.add(key)
  return false
}

function asStored(log: CheckedLog, topic: string, event: unknown): LogEvent | undefined {
  try {
    const { payloads, attributes } = checkEvents(log[checkedNewEventKey]?.(event) ?? event)
    return new LogEvent(systemClock().now(), 1, topic, payloads[0]!, attributes?.[0])
  } catch {
    // The command has succeeded, whatever a second run of a schema says.
    return undefined
  }
}

/** The same for all wrappers of a log. An object with only a few methods may be new in each call. */
function scopeOf(log: object): object {
  return 'close' in log ? DecisionQueues.of(log) : globalThis
}

/** One command may serve thousands of topics, so its source text identifies it. */
function nameOf<State>({ evolve }: Definition<State>): string {
  return String(evolve)
}
