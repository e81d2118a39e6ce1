/**
 * JSON Schemas of requests and responses. The server validates requests with them, and
 * /openapi.json contains them.
 */
import { positionHelp } from './position.js'

export const idSchema = {
  type: 'string',
  pattern: '^[0-9]{1,20}$',
  description: 'UNIX nanoseconds in decimal',
}

const position = { type: 'string', description: positionHelp }
const time = {
  type: 'string',
  description: 'An id, a date such as 2026-01-31T12:00Z, or a time ago such as -5m',
}
const count = { type: 'integer', minimum: 0 }

/** A parameter that a query may have several times. */
function repeated(description: string): Record<string, unknown> {
  return { type: 'array', items: { type: 'string' }, description }
}

/** Returns the schema of an object without other fields. */
export function object(
  properties: Record<string, unknown>,
  required: readonly string[] = [],
): Record<string, unknown> {
  return { type: 'object', properties, required, additionalProperties: false }
}

export const topicParams = object(
  { topic: { type: 'string', description: 'The name of the topic, percent-encoded' } },
  ['topic'],
)

export const consumerParams = object(
  {
    topic: { type: 'string', description: 'The name of the topic, percent-encoded' },
    consumer: { type: 'string', description: 'The name of the consumer, percent-encoded' },
  },
  ['topic', 'consumer'],
)

export const selectorProperties = {
  topic: { type: 'string', description: 'One topic' },
  prefix: { type: 'string', description: 'All topics whose names start with this' },
}

export const consistencyProperties = {
  consistency: {
    type: 'string',
    enum: ['local', 'linearizable'],
    default: 'local',
    description:
      'In a cluster, local is what this member has stored, and linearizable is at least ' +
      'everything that was acknowledged before the request',
  },
}

/** A query with several items, for which `type` and `tag` have no place. */
export const matchProperty = {
  type: 'string',
  description:
    'Selects events as type and tag do, by several items in JSON: an event matches if it has one ' +
    'of the types and all of the tags of one item, as in [{"types":["Paid"]},{"tags":["order:17"]}]',
}

export const readProperties = {
  match: matchProperty,
  type: repeated('Reads only events with this type, or with one of several'),
  tag: repeated('Reads only events with this tag, or with all of several'),
  from: position,
  to: { ...time, description: `Reads only events before this. ${time.description}` },
  limit: { type: 'integer', minimum: 0, description: 'Largest number of events' },
  reverse: { type: 'boolean', description: 'Newest events first' },
  follow: {
    type: 'boolean',
    description:
      'Continues with new events: as server-sent events, or as NDJSON if the client accepts it',
  },
  payload: {
    type: 'string',
    enum: ['text', 'json', 'base64'],
    default: 'text',
    description: 'Preferred format of payloads; others are sent as text or base64',
  },
  ...consistencyProperties,
}

export const ticketProperty = {
  ticket: { type: 'string', description: 'A ticket of POST /v1/tickets, in place of a token' },
}

export const seekQuery = object(
  {
    at: position,
    nearest: { type: 'string', enum: ['next', 'previous', 'closest'], default: 'next' },
    payload: readProperties.payload,
    binary: {
      type: 'boolean',
      description: 'Answers with the payload as it is, and with all else in headers (ce-type, …)',
    },
    ...consistencyProperties,
  },
  ['at'],
)

const conditionProperties = {
  expect: {
    type: 'string',
    pattern: '^(exists|empty|seq:[0-9]{1,16}|[0-9]{1,20})$',
    description:
      "The topic or its last event must be this: 'exists', 'empty', an id, or seq:<sequence>",
  },
  producerId: { type: 'string', description: 'Makes a retry safe, with producerSequence' },
  producerSequence: { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER },
  time: { ...time, description: `For imports: the first event's time. ${time.description}` },
}

export const appendQuery = object({
  type: { type: 'string', description: 'What happened, for a body that is one event' },
  tag: repeated('What the event is about, such as order:17, for a body that is one event'),
  ...conditionProperties,
  unlessType: repeated('Appends only if there is no event with this type, or one of several'),
  unlessTag: repeated('Appends only if there is no event with this tag, or all of several'),
  unlessIn: {
    type: 'string',
    description: "Where the other 'unless' parameters look: a topic, or * for all. Default: here",
  },
  unlessPrefix: { type: 'string', description: 'As unlessIn: all topics that start with this' },
  unlessAfter: { ...idSchema, description: "An id; only later events count for 'unless'" },
  raw: { type: 'boolean', description: 'The body is one event, whatever its content type' },
  onlyData: {
    type: 'boolean',
    description: 'Stores only the data of CloudEvents, and refuses everything else',
  },
})

const eventAttributes = {
  type: { type: 'string', description: 'What happened, such as OrderPlaced' },
  tags: {
    type: 'array',
    items: { type: 'string' },
    description: 'What the event is about, such as order:17',
  },
  metadata: { type: 'object', additionalProperties: true },
}

export const eventInput = {
  ...object({
    ...eventAttributes,
    payload: { type: 'string', description: 'As UTF-8 text' },
    payloadJson: { description: 'As any JSON value' },
    payloadBase64: { type: 'string', description: 'As bytes in base64' },
  }),
  minProperties: 1,
}

const queryItem = object({
  types: { type: 'array', items: { type: 'string' }, description: 'The event has one of these' },
  tags: { type: 'array', items: { type: 'string' }, description: 'The event has all of these' },
})

const conflictingEvents = {
  ...object({
    match: {
      ...queryItem,
      type: ['object', 'array'],
      items: queryItem,
      description: 'The events that conflict, or several such items. Default: all events',
    },
    in: {
      ...object({ prefix: { type: 'string' } }, ['prefix']),
      type: ['string', 'object'],
      description: 'A topic, * for all, or {"prefix": "order-"}. Default: the topic of the entry',
    },
    after: { ...idSchema, description: 'An id; only later events conflict. Default: all' },
  }),
  description: 'Appends only if there is no such event',
}

export const appendAllBody = object(
  {
    entries: {
      type: 'array',
      minItems: 1,
      items: object(
        {
          topic: { type: 'string' },
          // `eventOfJson` validates each event, so that the error names the invalid one.
          events: { type: 'array', minItems: 1, items: {} },
          ...conditionProperties,
          unless: conflictingEvents,
          keepRecords: {
            type: 'boolean',
            description: "For imports: the events keep the log's own records. Needs admin on *",
          },
        },
        ['topic', 'events'],
      ),
    },
  },
  ['entries'],
)

export const topicsQuery = object({
  trimmedAfter: {
    type: 'string',
    pattern: '^[0-9]{1,20}$',
    description: 'Only topics from which an event after this id was trimmed',
  },
  deletedAfter: {
    type: 'string',
    pattern: '^[0-9]{1,20}$',
    description:
      'Instead of the existing topics, those that were deleted with an event after this id',
  },
  prefix: { type: 'string' },
  after: { type: 'string', description: 'The last name of the previous page' },
  limit: { type: 'integer', minimum: 1, maximum: 10_000 },
})

export const histogramQuery = object({
  from: time,
  to: time,
  interval: { type: 'string', description: "Such as '1h', '1d', 'month' or 'year'" },
})

const retentionCount = { type: 'integer', minimum: 1 }

export const retentionSchema = object({
  ageMs: retentionCount,
  bytes: retentionCount,
  count: retentionCount,
})

export const retentionBody = object({
  ageMs: {
    description: "Milliseconds, or a duration such as '30d'",
    anyOf: [retentionCount, { type: 'string' }],
  },
  bytes: {
    description: "Bytes, or a size such as '10GB'",
    anyOf: [retentionCount, { type: 'string' }],
  },
  count: retentionCount,
})

export const trimBody = object({ before: position }, ['before'])

export const redactBody = object(
  {
    topics: {
      ...object({ prefix: { type: 'string' } }, ['prefix']),
      type: ['string', 'object'],
      description: 'A topic, * for all, or {"prefix": "order-"}',
    },
    match: {
      ...queryItem,
      type: ['object', 'array'],
      items: queryItem,
      description: 'The events to redact, or several such items',
    },
    reason: { type: 'string', description: 'For readers of the events' },
    keepTags: {
      type: 'array',
      items: { type: 'string' },
      description: 'Names of the tags that stay: course keeps course:1',
    },
    dryRun: { type: 'boolean', description: 'Only count the events' },
  },
  ['topics', 'match', 'reason'],
)

export const replayBody = object({
  match: {
    ...queryItem,
    type: ['object', 'array'],
    items: queryItem,
    description: 'The dead letters to replay, or several such items; all if it is missing',
  },
  consumer: { type: 'string', description: 'Only the dead letters of this consumer' },
  limit: { type: 'integer', minimum: 0, description: 'Maximum number of dead letters' },
})

const milliseconds = { type: 'integer', minimum: 0 }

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
  orderBy: {
    type: 'string',
    description:
      "Delivers events one after the other that have the same topic ('topic'), or the same tag of " +
      "this name: 'customer' for customer:4",
  },
  from: { ...position, description: `Where a new consumer starts. ${positionHelp}` },
  ackTimeoutMs: {
    ...milliseconds,
    minimum: 1,
    description:
      'Time without ack, nack or extend after which others get the event. Default: 30000',
  },
  retryDelayMs: { ...milliseconds, description: 'Base delay of retries. Default: 1000' },
  retryDelayMsMax: { ...milliseconds, description: 'Largest delay of retries. Default: 60000' },
  maxAttempts: {
    type: 'integer',
    minimum: 1,
    description: "Deliveries of an event before it goes to 'deadLetter'",
  },
  deadLetter: { type: 'string', description: 'The topic for events that nobody could handle' },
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
      'With `instance`: the last token that has arrived, or nothing if none has. What the instance ' +
      'took after it was lost on the way, and comes again',
  },
  maxInFlight: {
    type: 'integer',
    minimum: 1,
    maximum: 10_000,
    description: 'Events without ack or nack that the instance may have. Default: 10000',
  },
  payload: readProperties.payload,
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
  },
  ['tokens'],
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

export const cursorsQuery = object({
  topic: { type: 'string' },
  limit: { type: 'integer', minimum: 1, maximum: 10_000 },
  afterTopic: { type: 'string', description: 'The last cursor of the previous page' },
  afterConsumer: { type: 'string' },
})

const session = {
  type: 'integer',
  minimum: 0,
  description: 'The session that an earlier response returned',
}
const hold = {
  type: 'boolean',
  description: 'Keeps events that are not handled from being trimmed',
}

export const commitBody = object({ id: idSchema, sequence: count, session, hold }, [
  'id',
  'sequence',
])

export const cursorSeekBody = object({ to: position, session, hold }, ['to'])
export const cursorBeginBody = object({ from: position, hold, match: matchProperty })

export const handOverQuery = object({
  to: {
    type: 'string',
    description: 'The next leader. Default: the in-sync member with the most entries',
  },
  epoch: {
    type: 'integer',
    minimum: 0,
    description: 'The present epoch. If a later one has begun, the request has no effect',
  },
})

// Schemas of responses. They are documentation; responses are not validated.

export const eventSchema = object(
  {
    topic: { type: 'string' },
    id: idSchema,
    sequence: count,
    time: { type: 'string', format: 'date-time' },
    ...eventAttributes,
    payload: { type: 'string' },
    payloadJson: {},
    payloadBase64: { type: 'string' },
  },
  ['topic', 'id', 'sequence', 'time'],
)

export const eventsPage = object(
  {
    events: { type: 'array', items: eventSchema },
    next: { type: 'string', description: "The 'from' of the next page; absent on the last page" },
  },
  ['events'],
)

export const receiptSchema = object({
  topic: { type: 'string' },
  firstId: idSchema,
  lastId: idSchema,
  firstSequence: count,
  lastSequence: count,
  count,
  durability: { type: 'string', enum: ['memory', 'os', 'fsync'] },
  repeated: { type: 'boolean' },
})

const place = object({ id: idSchema, sequence: count, time: { type: 'string' } })

export const topicSchema = object({
  topic: { type: 'string' },
  createdAt: { type: 'string', format: 'date-time' },
  first: place,
  last: place,
  count,
  bytes: count,
  retention: { ...retentionSchema, type: ['object', 'null'] },
})

export const deliveriesSchema = object({
  deliveries: {
    type: 'array',
    items: object({
      token: { type: 'string', description: 'Identifies the delivery for ack, nack and extend' },
      attempt: { type: 'integer', minimum: 1, description: '1 for the first delivery' },
      event: eventSchema,
    }),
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

export const bucketsSchema = object({
  buckets: {
    type: 'array',
    items: object({ start: { type: 'string', format: 'date-time' }, count, bytes: count }),
  },
})

export const cursorSchema = object({
  topic: { type: 'string' },
  consumer: { type: 'string' },
  id: idSchema,
  sequence: count,
  updatedAt: { type: 'string', format: 'date-time' },
  lag: count,
  hold: { type: 'boolean' },
  acknowledgedAhead: count,
  inFlight: count,
  retrying: count,
  session: count,
})

const problemSchema = object({
  title: { type: 'string' },
  status: { type: 'integer' },
  code: { type: 'string', description: 'Stable error code, such as GOETHE_CONFLICT' },
  message: { type: 'string' },
  details: { type: 'object', additionalProperties: true },
})

const problemAnswer = {
  description: 'What went wrong',
  content: { 'application/problem+json': { schema: problemSchema } },
}

/** Returns the responses of a route: `ok` for success, and a problem for every error. */
export function answers(ok: Record<string, unknown>): Record<string, unknown> {
  return { 200: { description: 'Done', ...ok }, default: problemAnswer }
}
