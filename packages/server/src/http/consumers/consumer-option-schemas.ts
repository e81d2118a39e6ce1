/** The options of a consumer as parameters of a query. Their names and types come from the protocol's table. */
import {
  type OptionParameter,
  type ParameterRow,
  type ValueKind,
  parameterRows,
} from '@goethe/protocol/consumer-options'

const descriptions: Record<OptionParameter, string> = {
  orderBy:
    "Delivers events one after the other that have the same topic ('topic'), or the same tag of " +
    "this name: 'customer' for customer:4",
  inheritProgress:
    'Continues from the cursors that this name has with other topics, once their workers have stopped. Default: only a consumer without a position does',
  hold: 'By default, retention and trims keep an unfinished event until it is 14 days old, unless the topic exceeds a retention by bytes. True lifts these bounds, also for later workers. False releases the hold',
  maxInFlight: 'Events without ack or nack that the worker may have. Default: 10000',
  ackTimeoutMs: 'Time without ack, nack or extend after which others get the event. Default: 30000',
  retryDelayMs: 'Base delay of retries. Default: 1000',
  retryDelayMsMax:
    'Largest delay of retries. Default: an hour for the default of 100 attempts, otherwise 60000',
  delayFirstRetry: 'Makes the first retry wait too',
  limitName:
    'Shares a limit with all workers that name it. The name needs the permission `consume`, as a topic would. ' +
    'Take only events that the program can start at once',
  limitConcurrency: 'Events of the limit that may run at the same time',
  limitCount: 'Deliveries of the limit that may start within `limitPerMs`',
  limitPerMs: 'The window of `limitCount`',
  priority: 'A free slot of the limit goes to the highest priority that has work. Default: 0',
  limitEachBy:
    "Gives each topic ('topic'), or each tag of this name, its own limit across all workers of the consumer. " +
    'Take only events that the program can start at once',
  limitEachConcurrency: 'Events of one value of `limitEachBy` that may run at the same time',
  limitEachCount: 'Deliveries of one value that may start within `limitEachPerMs`',
  limitEachPerMs: 'The window of `limitEachCount`',
  maxAttempts:
    'Deliveries of an event before it becomes a dead letter; 9007199254740991 means no maximum. Default: 100, or no maximum with `orderBy`',
  deadLetter:
    "The topic for dead letters. Default: 'TOPIC/dead-letters', which needs no permission `append`",
  lastAttemptAlone: "After a crash, the worker gets no other event during an event's last attempt",
  aloneMs:
    'Bounds `lastAttemptAlone`: once a job of the worker has run for this long, only other interrupted events and ' +
    'last attempts still wait. Default: 5000',
}

const types: Record<ValueKind, object> = {
  text: { type: 'string' },
  flag: { type: 'boolean' },
  positive: { type: 'integer', minimum: 1 },
  natural: { type: 'integer', minimum: 0 },
  integer: { type: 'integer' },
}

export const optionProperties = propertiesOf(parameterRows)

export const idleOptionProperties = propertiesOf(parameterRows.filter(({ idle }) => idle))

function propertiesOf(rows: readonly ParameterRow[]): Record<string, object> {
  return Object.fromEntries(
    rows.map(({ parameter, kind }) => [
      parameter,
      { ...types[kind], description: descriptions[parameter] },
    ]),
  )
}
