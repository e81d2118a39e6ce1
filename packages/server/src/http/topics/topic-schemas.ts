/** The JSON Schemas of `topic-routes.ts`. */
import {
  byTimeProperty,
  count,
  idSchema,
  object,
  position,
  queryItem,
  time,
} from '../parameters/schemas.js'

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
  since: { ...time, description: `Counts only events at or after this. ${time.description}` },
  until: { ...time, description: `Counts only events before this. ${time.description}` },
  timeZone: {
    type: 'string',
    description: "Buckets that are wider than an hour follow this zone, such as 'Europe/Berlin'",
  },
  interval: { type: 'string', description: "Such as '1h', '1d', 'month' or 'year'" },
  ...byTimeProperty,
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

export const trimBody = object(
  {
    before: position,
    ...byTimeProperty,
    isExpiry: {
      type: 'boolean',
      description:
        'The id stands for an age. So dead letters go as in a trim by time, and open ones count as lost',
    },
  },
  ['before'],
)

export const previewQuery = object({
  before: { ...position, description: 'The position of a trim, in place of a retention' },
  ageMs: { type: 'string', description: "Milliseconds, or a duration such as '30d'" },
  bytes: { type: 'string', description: "Bytes, or a size such as '10GB'" },
  count: retentionCount,
})

export const previewSchema = object({
  count: { type: 'integer', description: 'The number of events that go now' },
  keptCount: { type: 'integer' },
  throughSequence: { type: 'integer' },
  beforeId: { ...idSchema, description: 'A trim before this id removes no other events' },
  earliestTime: { type: 'string', format: 'date-time' },
  latestTime: { type: 'string', format: 'date-time' },
  delayedCount: {
    type: 'integer',
    description: 'The number of further events that stay only for a hold, or for up to a day',
  },
  heldBy: { type: 'string' },
  leavesOlder: {
    type: 'boolean',
    description: 'Events that are too old stay behind a younger one',
  },
  deadLetterCount: { type: 'integer' },
})

export const deleteBody = object({
  lastId: {
    ...idSchema,
    description: 'Deletes the topic only if this is the id of its last event',
  },
  ifUnused: {
    type: 'boolean',
    description:
      'Deletes the topic only if it has no scheduled event and no cursor with a hold without bounds, and if no other hold keeps one of its events',
  },
})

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
      description:
        'The events to redact, or several such items. Required, except for a period of one topic',
    },
    since: {
      type: 'string',
      description:
        'Only events whose time is this one or later: ISO 8601, or a time ago such as -1h. A period leaves scheduled events alone',
    },
    until: { type: 'string', description: 'Only events whose time is before this one' },
    reason: { type: 'string', description: 'For readers of the events' },
    keepTags: {
      type: 'array',
      items: { type: 'string' },
      description:
        'Names of the tags that stay: course keeps course:1. Pass it, perhaps empty, if the events have tags that match does not name',
    },
    dryRun: { type: 'boolean', description: 'Only count the events' },
  },
  ['topics', 'reason'],
)

const eventReference = object({ id: idSchema, sequence: count, time: { type: 'string' } })

export const topicSchema = object({
  topic: { type: 'string' },
  createdAt: { type: 'string', format: 'date-time' },
  first: eventReference,
  last: eventReference,
  lastArrivedAt: { type: 'string', format: 'date-time' },
  earliestTime: {
    type: 'string',
    format: 'date-time',
    description: 'Absent if all events were trimmed',
  },
  latestTime: {
    type: 'string',
    format: 'date-time',
    description: 'Absent if all events were trimmed',
  },
  count,
  bytes: count,
  trimmedThrough: {
    type: 'string',
    format: 'date-time',
    description: 'No event that a trim or retention has removed has a later time',
  },
  retention: { ...retentionSchema, type: ['object', 'null'] },
})

export const bucketsSchema = object({
  buckets: {
    type: 'array',
    items: object({ start: { type: 'string', format: 'date-time' }, count, bytes: count }),
  },
})
