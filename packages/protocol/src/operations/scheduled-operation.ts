/** The operations that list scheduled events, and run one. */
import { create } from '@bufbuild/protobuf'
import type { ConflictingEvents, Recurrence } from '@goethe/core'
import { WaitingEvent } from '@goethe/core/internal/api'
import { checkQuery } from '@goethe/core/internal/arguments'
import { listPageDefault } from '@goethe/core/internal/basics'
import { checkRunScheduled, checkScheduled } from '@goethe/core/internal/schedule'
import { attributesOf } from '../fields/attribute-fields.js'
import { consistencyFromMessage, consistencyToMessage } from '../convert/consistency.js'
import {
  readTopicsFromMessage,
  selectorFromMessage,
  selectorToMessage,
} from '../convert/selectors.js'
import { queryFromMessage, queryToMessage } from '../convert/event-query.js'
import * as messages from '../messages.js'
import { notEmpty } from '../errors/not-empty.js'
import { operation } from './operation.js'
import { eventLogMethods } from '../services/service.js'

export const scheduledOperation = operation('scheduled', eventLogMethods.listScheduled, {
  kind: 'read',
  request(topics, options) {
    const { key = '', after = '', limit, consistency } = checkScheduled(topics, options)
    return create(messages.ListScheduledRequestSchema, {
      topics: selectorToMessage(topics),
      key,
      after,
      limit,
      consistency: consistencyToMessage(consistency),
    })
  },
  async serve(log, { topics, key, after, limit, consistency }) {
    const events = await log.scheduled(
      notEmpty(selectorFromMessage(topics), "The field 'topics'"),
      {
        key: key || undefined,
        after: after || undefined,
        limit: limit || listPageDefault,
        consistency: consistencyFromMessage(consistency),
      },
    )
    return create(messages.ListScheduledResponseSchema, { events: events.map(waitingToMessage) })
  },
  result: ({ events }) => events.map(waitingFromMessage),
})

export const runScheduledOperation = operation('runScheduled', eventLogMethods.runScheduled, {
  kind: 'append',
  request(topic, position) {
    checkRunScheduled(topic, position)
    return create(messages.RunScheduledRequestSchema, { topic, position })
  },
  async serve(log, { topic, position }) {
    const outcome = await log.runScheduled(topic, position)
    return create(messages.RunScheduledResponseSchema, {
      found: outcome !== 'gone',
      appended: outcome === 'appended',
    })
  },
  result({ found, appended }) {
    if (!found) return 'gone'
    return appended ? 'appended' : 'skipped'
  },
})

function waitingToMessage(waiting: WaitingEvent): messages.WaitingEvent {
  const { topic, key, at, position, payload, type = '', tags, attributes, unless } = waiting
  return create(messages.WaitingEventSchema, {
    topic,
    key,
    atMs: BigInt(at.getTime()),
    position,
    event: { payload, type, tags: [...tags], metadata: attributes?.metadataJson ?? '' },
    ...(waiting.recurrence && { recurrence: recurrenceToMessage(waiting.recurrence) }),
    ...(unless !== undefined && {
      unless: {
        match: queryToMessage(checkQuery(unless.match)),
        topics: selectorToMessage(unless.in ?? topic),
        after: unless.after ?? 0n,
      },
    }),
  })
}

function waitingFromMessage(message: messages.WaitingEvent): WaitingEvent {
  const { topic, key, atMs, position, event, unless } = message
  const { payload, type, tags, metadata } = event ?? create(messages.NewEventSchema)
  return new WaitingEvent({
    topic,
    key,
    at: new Date(Number(atMs)),
    position,
    payload,
    attributes: attributesOf(type, tags, metadata),
    unless: unless && conditionFromMessage(unless),
    recurrence: message.recurrence && recurrenceFromMessage(message.recurrence),
  })
}

function conditionFromMessage({
  match,
  topics,
  after,
}: messages.ConflictingEvents): ConflictingEvents {
  return { match: queryFromMessage(match), in: readTopicsFromMessage(topics), after }
}

function recurrenceToMessage({
  cron = '',
  timeZone = '',
  everyMs = 0,
}: Recurrence): messages.Recurrence {
  return create(messages.RecurrenceSchema, { cron, timeZone, everyMs: BigInt(everyMs) })
}

function recurrenceFromMessage({ cron, timeZone, everyMs }: messages.Recurrence): Recurrence {
  return cron === '' ? { everyMs: Number(everyMs) } : { cron, timeZone }
}
