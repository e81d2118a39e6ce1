/** The JSON Schemas of the routes for cursors, the control of consumers and dead letters. */
import {
  count,
  idSchema,
  matchProperty,
  object,
  position,
  queryItem,
} from '../parameters/schemas.js'
import { warningsProperty } from '../call/answer-warning.js'

export const cursorsQuery = object({
  topic: {
    type: 'string',
    description: 'Only the cursors that read this topic, alone or with others',
  },
  consumer: { type: 'string', description: 'Only the cursors with this name' },
  markPlain: {
    type: 'boolean',
    description: 'Adds `isPlain` to the cursors that no worker has used',
  },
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

const boundedHold = {
  type: 'boolean',
  description:
    'Gives the cursor the default hold of consumers, unless it has a hold without bounds',
}

export const commitBody = object({ id: idSchema, sequence: count, session, hold }, [
  'id',
  'sequence',
])

/** The route ignores other parameters. */
export const commitQuery = {
  type: 'object',
  properties: {
    match: matchProperty,
    boundedHold,
    point: {
      type: 'string',
      description:
        'The last `point` of the read that returned the event. The answer is GOETHE_EVENT_NOT_FOUND if the event ' +
        'belongs to another history, and the commit would skip events',
    },
  },
}

export const beginQuery = {
  type: 'object',
  properties: {
    boundedHold,
    ifUnused: {
      type: 'boolean',
      description: 'With `from`: only moves the cursor, and only if nobody has used it',
    },
    skipTrimmed: {
      type: 'boolean',
      description:
        'Continues although a trim has removed unhandled events. Otherwise, a request without `from` then gets GOETHE_EVENT_NOT_FOUND',
    },
  },
}

export const cursorSeekQuery = { type: 'object', properties: { boundedHold } }

export const cursorSeekBody = object({ to: position, session, hold }, ['to'])

export const holdBody = object({ hold: { type: 'boolean' } }, ['hold'])

export const cursorBeginBody = object({ from: position, hold, match: matchProperty })

export const replayBody = object({
  match: {
    ...queryItem,
    type: ['object', 'array'],
    items: queryItem,
    description: 'The dead letters to replay, or several such items; all if it is missing',
  },
  consumer: { type: 'string', description: 'Only the dead letters of this consumer' },
  consumerTopics: {
    type: 'string',
    description:
      'Only the dead letters of consumers whose topics are all among these; the `topic` of a cursor',
  },
  limit: { type: 'integer', minimum: 0, description: 'Maximum number of dead letters' },
})

const paused = { type: 'boolean', description: 'Missing unless the consumer is paused' }

const limit = {
  ...object({
    name: { type: 'string' },
    concurrency: count,
    count,
    perMs: count,
    priority: { type: 'integer' },
    running: { ...count, description: 'The running handlers of all consumers with this limit' },
  }),
  description:
    'Missing if the consumer has no limit, or if the caller has no permission for its name',
}

export const cursorSchema = object({
  topic: { type: 'string' },
  consumer: { type: 'string' },
  id: idSchema,
  sequence: count,
  updatedAt: { type: 'string', format: 'date-time' },
  lag: count,
  startsAnew: {
    type: 'boolean',
    description:
      'With `checkStart`: whether the cursor has no position, although its name has one in other topics that overlap with its own',
  },
  isLagPartial: {
    type: 'boolean',
    description: 'Missing unless the count of `lag` has stopped at a bound',
  },
  waiting: {
    ...count,
    description: 'Events that the consumer will get, and that are neither running nor retrying',
  },
  isPlain: {
    type: 'boolean',
    description:
      'Only with `markPlain`; missing if the log knows of workers that have used the cursor',
  },
  isWaitingPartial: {
    type: 'boolean',
    description: 'Missing unless the count of `waiting` has stopped at a bound',
  },
  oldestWaitingAt: {
    type: 'string',
    format: 'date-time',
    description: 'When the oldest waiting event was appended',
  },
  hold: { type: 'boolean' },
  boundedHold: {
    type: 'boolean',
    description:
      'Missing unless it has the default hold, which ends after 14 days and at a retention by bytes',
  },
  lost: {
    ...count,
    description:
      'Events that retention or a trim has removed before the consumer had finished them',
  },
  lastLostAt: { type: 'string', format: 'date-time' },
  acknowledgedAhead: count,
  inFlight: count,
  running: count,
  paused,
  limit,
  retrying: count,
  postponed: { ...count, description: 'Those of `retrying` that have never failed' },
  failed: count,
  lastDeadLetter: object({ topic: { type: 'string' }, sequence: count }),
  session: count,
  ...warningsProperty,
})

export const retryBody = object({
  match: {
    ...queryItem,
    type: ['object', 'array'],
    items: queryItem,
    description: 'Only the jobs whose events match this item, or one of several',
  },
  id: { ...idSchema, description: 'Only the job whose event has this id' },
})

export const retrySchema = object({ count })

export const settleLetterBody = object(
  { id: idSchema, action: { type: 'string', enum: ['retry', 'discard'] } },
  ['id', 'action'],
)

export const discardLettersBody = object({ ids: { type: 'array', items: idSchema } }, ['ids'])

export const workQuery = object({
  backlog: { type: 'boolean', description: 'Also describes the events that wait for a worker' },
  limit: { type: 'integer', minimum: 0, maximum: 1000 },
})

export const replaySchema = object({
  count,
  unknown: count,
  refused: {
    ...object({ count, reason: { type: 'string' } }),
    description: 'The dead letters that stay because no worker could take them. Missing if none',
  },
})

const backlog = {
  ...object({
    waiting: {
      type: 'array',
      items: object({ topic: { type: 'string' }, id: idSchema, sequence: count }),
      description: 'The oldest events that wait for a worker',
    },
    limitEach: object({
      by: { type: 'string' },
      concurrency: count,
      count,
      perMs: count,
      busiest: {
        type: 'array',
        items: object({ value: { type: 'string' }, running: count, waiting: count }),
        description: 'Up to ten values. Empty for callers that may not read the topics',
      },
      isPartial: { type: 'boolean', description: 'Missing unless more events may wait' },
    }),
  }),
  description: 'Only with the parameter `backlog`',
}

export const workSchema = object({
  instances: { ...count, description: 'The number of workers' },
  backlog,
  paused,
  limit,
  running: {
    type: 'array',
    items: object({
      topic: { type: 'string' },
      id: idSchema,
      sequence: count,
      attempt: count,
      startedAt: { type: 'string', format: 'date-time' },
    }),
    description: 'The events whose handlers run',
  },
  handled: {
    type: 'array',
    items: object({ from: count, to: count }),
    description: 'The first ranges of sequences that a consumer of one topic is done with',
  },
  delayed: {
    type: 'array',
    items: object({
      topic: { type: 'string' },
      id: idSchema,
      sequence: count,
      attempts: count,
      nextAttemptAt: { type: 'string', format: 'date-time' },
      error: { type: 'string' },
    }),
  },
})
