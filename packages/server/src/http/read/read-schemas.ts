/** The JSON Schemas of `read-routes.ts`. */
import {
  answers,
  byTimeProperty,
  consistencyProperties,
  eventSchema,
  matchProperty,
  object,
  payloadProperty,
  position,
  repeated,
  selectorProperties,
  time,
} from '../parameters/schemas.js'
import { warningsProperty } from '../call/answer-warning.js'

const queryProperties = {
  match: matchProperty,
  type: repeated('Reads only events with this type, or with one of several'),
  tag: repeated('Reads only events with this tag, or with all of several'),
}

export const readProperties = {
  ...queryProperties,
  from: {
    ...position,
    description: `${position.description}. A time selects the events that are not older, or with reverse not younger; with follow, the read begins at the first of them. before:<id> reads backwards. In a period, after:<id>@<time> and before:<id>@<time> also continue behind a removed event`,
  },
  to: {
    ...time,
    description: `The read ends before this id, or leaves out the events from this time on. ${time.description}`,
  },
  since: {
    ...time,
    description: `Reads only events at or after this time, in time order unless the read follows. ${time.description}`,
  },
  until: {
    ...time,
    description: `Reads only events before this time, in time order unless the read follows. ${time.description}`,
  },
  expired: {
    type: 'boolean',
    description:
      "Makes a period in time order include the stored events that exceed the age of their topic's retention",
  },
  refuseGaps: {
    type: 'boolean',
    description:
      'Ends a forward read without a query or a period with GOETHE_EVENT_NOT_FOUND if a trim overtakes it',
  },
  limit: { type: 'integer', minimum: 0, description: 'Largest number of events' },
  reverse: { type: 'boolean', description: 'Newest events first' },
  follow: {
    type: 'boolean',
    description:
      'Continues with new events: as server-sent events, or as NDJSON if the client accepts it',
  },
  point: {
    type: 'string',
    description:
      'The last `point` of the read that this one continues; a single server with a bucket sends it. The answer is ' +
      'GOETHE_DIVERGED if the read would skip events, because the point belongs to another history',
  },
  checkCursor: {
    type: 'string',
    description: 'The name of a cursor over these topics, for the field `isChecked` of a page',
  },
  payload: payloadProperty,
  ...consistencyProperties,
  ...byTimeProperty,
}

export const deadLettersProperty = {
  deadLetters: {
    type: 'boolean',
    description:
      "Makes a prefix include the dead letters in each 'TOPIC/dead-letters' that starts with it. It is the default for the whole log without a query",
  },
}

export const ticketProperty = {
  ticket: { type: 'string', description: 'A ticket of POST /v1/tickets, in place of a token' },
}

export const seekProperties = {
  at: {
    ...position,
    description: `latest, which finds the event with the latest time, or ${position.description}`,
  },
  ...queryProperties,
  nearest: { type: 'string', enum: ['next', 'previous', 'closest'], default: 'next' },
  payload: payloadProperty,
  binary: {
    type: 'boolean',
    description: 'Answers with the payload as it is, and with all else in headers (ce-type, …)',
  },
  ...consistencyProperties,
  ...byTimeProperty,
}

const eventsPage = object(
  {
    events: { type: 'array', items: eventSchema },
    ...warningsProperty,
    next: { type: 'string', description: "The 'from' of the next page; absent on the last page" },
    point: {
      type: 'string',
      description:
        "The 'point' for the next page or for a cursor's commit, if the server has a bucket",
    },
    isChecked: {
      type: 'boolean',
      description: "Missing unless no trim has taken an event from the cursor in 'checkCursor'",
    },
  },
  ['events'],
)

/**
 * The answer is described as a page, and the other formats beside it. A generator would join all formats of one answer
 * into a type that has no `events`.
 */
export const readAnswers = {
  description:
    'Answers with a page, unless follow or the header Accept asks for a format of x-other-content. Each line of ' +
    'application/x-ndjson and each message of text/event-stream is one event. Empty lines are heartbeats. ' +
    'A read that fails ends with the line {"problem":{...}}, or with a message of the type problem.',
  response: answers(eventsPage),
  'x-other-content': {
    'application/x-ndjson': { schema: eventSchema },
    'text/event-stream': { schema: eventSchema },
    'application/cloudevents-batch+json': { schema: { type: 'array', items: { type: 'object' } } },
  },
}

export const topicsProperties = { ...selectorProperties, topic: repeated('One topic, or several') }
