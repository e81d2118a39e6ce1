/** The JSON Schemas of `consumer-routes.ts`. */
import { idleOptionProperties, optionProperties } from './consumer-option-schemas.js'
import { positionHelp } from '../parameters/position.js'
import {
  count,
  eventSchema,
  matchProperty,
  object,
  payloadProperty,
  position,
  repeated,
} from '../parameters/schemas.js'

const milliseconds = { type: 'integer', minimum: 0 }

const warnings = {
  type: 'array',
  items: { type: 'string' },
  description:
    'What the operator should know, such as that changed topics start anew. Missing if none',
}

const instanceName = { type: 'string', minLength: 1, maxLength: 100 }

/** How a program takes events, and how the consumer behaves for it. */
export const takeProperties = {
  max: {
    type: 'integer',
    minimum: 1,
    maximum: 1000,
    default: 1,
    description: 'Largest number of events',
  },
  waitMs: {
    type: 'integer',
    minimum: 1000,
    maximum: 60_000,
    default: 30_000,
    description: 'How long the server waits for the first event before it answers with none',
  },
  match: matchProperty,
  type: repeated('Takes only events with this type, or with one of several'),
  tag: repeated('Takes only events with this tag, or with all of several'),
  from: { ...position, description: `Where a new consumer starts. ${positionHelp}` },
  ...optionProperties,
  maxInFlight: { ...optionProperties.maxInFlight, maximum: 10_000 },
  instance: {
    ...instanceName,
    description:
      'A name that no other program uses: nobody else shares what is taken under it, and `leave` ' +
      'gives all of it back. The program begins the first event of an answer, and has taken the ' +
      'others ahead: their attempts count after `extend`, `nack` or the timeout',
  },
  received: {
    type: 'string',
    pattern: '^([0-9a-f-]{36}\\.[0-9]{1,15})?$',
    description:
      'With `instance`: the last token that has arrived, or nothing if none has. What the worker ' +
      'took after it was lost on the way, and comes again',
  },
  number: {
    type: 'integer',
    minimum: 1,
    description:
      'With `instance`: counts its takes and cancellations. Such a request does nothing after one ' +
      'with the same or a higher number, or after `leave`',
  },
  payload: payloadProperty,
}

export const consumerParam = object(
  { consumer: { type: 'string', description: 'The name of the consumer, percent-encoded' } },
  ['consumer'],
)

const tokens = {
  type: 'array',
  minItems: 1,
  maxItems: 10_000,
  items: { type: 'string', maxLength: 100 },
  description: 'The tokens of the deliveries',
}

export const tokensBody = object({ tokens }, ['tokens'])

export const nackBody = object(
  {
    tokens,
    delayMs: {
      ...milliseconds,
      description: 'Time until the events may be delivered again. Default: the delay of retries',
    },
    error: { type: 'string', description: 'Why the attempt failed, for the dead letter' },
    stack: { type: 'string', description: 'The stack of `error`, for the dead letter' },
    permanent: {
      type: 'boolean',
      description: 'Makes dead letters at once',
    },
  },
  ['tokens'],
)

export const postponeBody = object(
  {
    tokens,
    delayMs: { ...milliseconds, description: 'Time until the events may be delivered again' },
  },
  ['tokens', 'delayMs'],
)

export const leaveBody = object(
  {
    instance: { ...instanceName, description: 'The name from `take`' },
    begun: {
      ...tokens,
      minItems: 0,
      description:
        'The tokens of events that the program has begun to handle: their attempts count',
    },
  },
  ['instance'],
)

export const busyBody = object(
  {
    busy: {
      type: 'array',
      items: { type: 'string', maxLength: 255 },
      description:
        "The values of `orderBy` for which the program still runs handlers: topics, or tags such as 'customer:4'. " +
        "With `limitEachBy`: the value for each token in `running`, in their order, or '' if its event has none. " +
        "With both, each event's other values of `orderBy` follow those. The first 10000 count",
    },
    running: {
      ...tokens,
      minItems: 0,
      description:
        'With a limit: the tokens for which the program still runs handlers. They keep their places',
    },
  },
  ['busy'],
)

export const deliveriesSchema = object({
  warnings,
  deliveries: {
    type: 'array',
    items: object({
      token: { type: 'string', description: 'Identifies the delivery for ack, nack and extend' },
      attempt: { type: 'integer', minimum: 1, description: '1 for the first delivery' },
      mustExtend: {
        type: 'boolean',
        description:
          'With `prefetches`: extend this delivery, and wait for the response before you begin it',
      },
      event: eventSchema,
    }),
  },
  mayPrefetch: {
    type: 'boolean',
    description:
      'With `prefetches`: the events after the first one cost no attempt until they begin',
  },
})

export const settledSchema = object({
  count: { ...count, description: 'Deliveries for which this was done' },
  expired: {
    type: 'array',
    items: { type: 'string' },
    description: 'Tokens of deliveries that had ended: others get or got the events',
  },
})

/** The consumer as its programs take events, and what to wait for. */
export const idleProperties = {
  match: takeProperties.match,
  type: takeProperties.type,
  tag: takeProperties.tag,
  from: takeProperties.from,
  ...idleOptionProperties,
  waitForRetries: {
    type: 'boolean',
    default: false,
    description: 'Also waits for the retries that are not due yet',
  },
}

export const idleSchema = object({
  idle: { type: 'boolean', description: 'False if the consumer was busy all the time; ask again' },
  warnings,
})
