/** The JSON Schemas of `append-routes.ts`. */
import {
  count,
  eventAttributes,
  idSchema,
  object,
  queryItem,
  repeated,
  time,
} from '../parameters/schemas.js'
import { warningsProperty } from '../call/answer-warning.js'

const conditionProperties = {
  expect: {
    type: 'string',
    pattern: '^(exists|empty|seq:[0-9]{1,16}|[0-9]{1,20})$',
    description:
      "The topic or its last event must be this: 'exists', 'empty', an id, or seq:<sequence>",
  },
  producerId: { type: 'string', description: 'Makes a retry safe, with producerSequence' },
  producerSequence: { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER },
  time: {
    ...time,
    description: `When the events without their own time happened. ${time.description}`,
  },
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

/** The options that make a write conditional, in a query or in a body. */
export const conditionNames = [
  'expect',
  'unless',
  ...Object.keys(appendQuery['properties'] as object).filter((name) => name.startsWith('unless')),
]

export const eventInput = {
  ...object({
    ...eventAttributes,
    time: { ...time, description: `When it happened. ${time.description}` },
    key: {
      type: 'string',
      description:
        'The log skips the event if its topic has one with this key. Give a key to all events of a request, or to none',
    },
    fingerprint: {
      type: 'string',
      description:
        'Stands for the payload, type and tags when the log compares two events with the same key',
    },
    payload: { type: 'string', description: 'As UTF-8 text' },
    data: { description: 'As any JSON value' },
    payloadJson: { description: "The same as 'data'" },
    payloadBase64: { type: 'string', description: 'As bytes in base64' },
  }),
  minProperties: 1,
}

const conflictProperties = {
  match: {
    ...queryItem,
    type: ['object', 'array'],
    items: queryItem,
    description: 'The events that conflict, or several such items. Default: all events',
  },
  in: {
    ...object({ prefix: { type: 'string' } }, ['prefix']),
    type: ['string', 'object', 'array'],
    items: { type: 'string' },
    description:
      'A topic, a list of topics, * for all, or {"prefix": "order-"}. Default: the topic of the entry',
  },
  after: { ...idSchema, description: 'An id; only later events conflict. Default: all' },
}

export const conflictingEvents = {
  ...object(conflictProperties),
  description: 'Appends only if there is no such event',
}

const conflictOfEntry = {
  ...conflictingEvents,
  properties: {
    ...conflictProperties,
    needsAll: {
      type: 'boolean',
      description:
        "For a decision on all events of the topics. The append fails with GOETHE_EVENT_NOT_FOUND if one of them is trimmed, or with 'match', if a named one has a retention",
    },
  },
}

export const recurrenceProperties = {
  cron: { type: 'string', description: 'Repeats the event by a pattern such as 30 2 * * *' },
  timeZone: { type: 'string', description: "That of 'cron', such as Europe/Berlin. Default: UTC" },
  everyMs: { type: 'number', description: 'Repeats the event at this interval, at least 1000' },
}

export const scheduleProperties = {
  // `eventOfJson` validates it.
  event: { description: 'An event as in an append, of at most 256 KiB' },
  at: {
    type: 'string',
    description: 'When to append it: a date such as 2026-01-31T12:00Z, or an id',
  },
  delayMs: { type: 'number', minimum: 0, description: "Instead of 'at': milliseconds from now" },
  ...recurrenceProperties,
  unless: {
    ...conflictingEvents,
    description: 'Drops the event if there is such an event by then',
  },
}

const nameProperties = {
  topic: { type: 'string', description: 'Default: the topic of the entry' },
  key: { type: 'string', description: 'Names the scheduled event within its topic' },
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
          events: {
            type: 'array',
            items: {},
            description: 'May be empty beside schedule or unschedule',
          },
          ...conditionProperties,
          unless: conflictOfEntry,
          schedule: {
            type: 'array',
            items: object({ ...nameProperties, ...scheduleProperties }, ['key', 'event']),
            description:
              'Events that the log appends later. Each replaces a waiting one with its key',
          },
          unschedule: {
            type: 'array',
            items: object(nameProperties, ['key']),
            description: 'Scheduled events to remove',
          },
          keepRecords: {
            type: 'boolean',
            description: "For imports: the events keep the log's own records. Needs admin on *",
          },
        },
        ['topic', 'events'],
      ),
    },
    idempotencyKey: {
      type: 'string',
      description: 'Makes the request safe to repeat, as the header Idempotency-Key does',
    },
    fingerprint: {
      type: 'string',
      description: 'Stands for the content when the server compares a repetition',
    },
  },
  ['entries'],
)

export const receiptSchema = object({
  topic: { type: 'string' },
  firstId: idSchema,
  lastId: idSchema,
  firstSequence: count,
  lastSequence: count,
  count: { ...count, description: 'Without the events that were skipped for their keys' },
  durability: { type: 'string', enum: ['memory', 'os', 'fsync'] },
  repeated: { type: 'boolean' },
  ...warningsProperty,
})
