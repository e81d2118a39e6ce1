/**
 * The operations on a consumer and on one dead letter, for the table in `operations.ts`. The client calls `request` and
 * `result`, and the server calls `serve`. In a cluster, a follower forwards a 'write' or a 'leader-read' to the leader.
 * `within` restricts a call to the consumers whose topics the server's caller may change.
 */
import { create } from '@bufbuild/protobuf'
import type { ConsumerDescription } from '@goethe/core'
import { withJson } from '@goethe/core/internal/api'
import { checkDiscard, checkSettle } from '@goethe/core/internal/arguments'
import {
  checkDescribeConsumer,
  checkPauseConsumer,
  checkRetryNow,
} from '@goethe/core/internal/consumer'
import { checkSetHold } from '@goethe/core/internal/cursor'
import { backlogFromMessage, backlogToMessage } from '../convert/consumer-backlog.js'
import { selectorFromMessage, selectorToMessage } from '../convert/selectors.js'
import { queryFromMessage, queryToMessage } from '../convert/event-query.js'
import {
  limitDescriptionFromMessage,
  limitDescriptionToMessage,
} from '../convert/limit-description.js'
import * as messages from '../messages.js'
import { operation } from './operation.js'
import { eventLogMethods as methods } from '../services/service.js'

export const consumerOperations = {
  describeConsumer: operation('describeConsumer', methods.describeConsumer, {
    kind: 'leader-read',
    request(selector, consumer, options) {
      const { topics, limit, backlog } = checkDescribeConsumer(selector, consumer, options)
      return create(messages.DescribeConsumerRequestSchema, {
        topic: topics.name,
        consumer,
        limit,
        backlog,
      })
    },
    async serve(log, { topic, consumer, limit, backlog }) {
      return consumerToMessage(await log.describeConsumer(topic, consumer, { limit, backlog }))
    },
    result: (response) => withJson(consumerFromMessage(response)),
  }),

  setHold: operation('setHold', methods.setHold, {
    kind: 'write',
    request(selector, consumer, hold) {
      const topic = checkSetHold(selector, consumer, hold).name
      return create(messages.SetHoldRequestSchema, { topic, consumer, hold })
    },
    async serve(log, { topic, consumer, hold }) {
      const exists = await log.setHold(topic, consumer, hold)
      return create(messages.SetHoldResponseSchema, { exists })
    },
    result: ({ exists }) => exists,
  }),

  pauseConsumer: operation('pauseConsumer', methods.pauseConsumer, {
    kind: 'write',
    request(selector, consumer) {
      const topic = checkPauseConsumer(selector, consumer).name
      return create(messages.PauseConsumerRequestSchema, { topic, consumer })
    },
    async serve(log, { topic, consumer }) {
      await log.pauseConsumer(topic, consumer)
      return create(messages.PauseConsumerResponseSchema)
    },
    result: () => undefined,
  }),

  resumeConsumer: operation('resumeConsumer', methods.resumeConsumer, {
    kind: 'write',
    request(selector, consumer) {
      const topic = checkPauseConsumer(selector, consumer).name
      return create(messages.ResumeConsumerRequestSchema, { topic, consumer })
    },
    async serve(log, { topic, consumer }) {
      await log.resumeConsumer(topic, consumer)
      return create(messages.ResumeConsumerResponseSchema)
    },
    result: () => undefined,
  }),

  retryNow: operation('retryNow', methods.retryNow, {
    kind: 'write',
    request(selector, consumer, options) {
      const { topics, match, id } = checkRetryNow(selector, consumer, options)
      return create(messages.RetryNowRequestSchema, {
        topic: topics.name,
        consumer,
        match: queryToMessage(match),
        ...(id !== undefined && { id }),
      })
    },
    async serve(log, { topic, consumer, match, id }) {
      const { count } = await log.retryNow(topic, consumer, { match: queryFromMessage(match), id })
      return create(messages.RetryNowResponseSchema, { count: BigInt(count) })
    },
    result: ({ count }) => ({ count: Number(count) }),
  }),

  settleDeadLetter: operation('settleDeadLetter', methods.settleDeadLetter, {
    kind: 'write',
    request(topic, id, action, within = []) {
      checkSettle(topic, id, action)
      return create(messages.SettleDeadLetterRequestSchema, {
        topic,
        id,
        discard: action === 'discard',
        within: within.map(selectorToMessage),
      })
    },
    async serve(log, { topic, id, discard, within }) {
      const allowed = within.length > 0 ? within.map((one) => selectorFromMessage(one)!) : undefined
      const settled = await log.settleDeadLetter(topic, id, discard ? 'discard' : 'retry', allowed)
      return create(messages.SettleDeadLetterResponseSchema, { settled })
    },
    result: ({ settled }) => settled,
  }),

  discardDeadLetters: operation('discardDeadLetters', methods.discardDeadLetters, {
    kind: 'write',
    request(topic, ids, within = []) {
      checkDiscard(topic, ids)
      return create(messages.DiscardDeadLettersRequestSchema, {
        topic,
        ids: [...ids],
        within: within.map(selectorToMessage),
      })
    },
    async serve(log, { topic, ids, within }) {
      const allowed = within.length > 0 ? within.map((one) => selectorFromMessage(one)!) : undefined
      const count = await log.discardDeadLetters(topic, ids, allowed)
      return create(messages.DiscardDeadLettersResponseSchema, { count })
    },
    result: ({ count }) => count,
  }),
}

function consumerToMessage(consumer: ConsumerDescription): messages.DescribeConsumerResponse {
  const { instances, running, delayed, handled = [], paused = false, limit } = consumer
  return create(messages.DescribeConsumerResponseSchema, {
    instances,
    paused,
    handled: handled.map(({ from, to }) => ({ from: BigInt(from), to: BigInt(to) })),
    running: running.map(({ topic, id, sequence, attempt, startedAt }) => ({
      topic,
      id,
      sequence: BigInt(sequence),
      attempt: BigInt(attempt),
      startedAtMs: BigInt(startedAt.getTime()),
    })),
    delayed: delayed.map(({ sequence, attempts, nextAttemptAt, ...others }) => ({
      sequence: BigInt(sequence),
      attempts: BigInt(attempts),
      nextAttemptAtMs: BigInt(nextAttemptAt.getTime()),
      ...others,
    })),
    ...(limit && { limit: limitDescriptionToMessage(limit) }),
    ...(consumer.backlog && { backlog: backlogToMessage(consumer.backlog) }),
  })
}

function consumerFromMessage(message: messages.DescribeConsumerResponse): ConsumerDescription {
  const { instances, running, delayed, handled, paused, limit } = message
  return {
    instances,
    ...(paused && { paused }),
    ...(limit && { limit: limitDescriptionFromMessage(limit) }),
    ...(message.backlog && { backlog: backlogFromMessage(message.backlog) }),
    ...(handled.length > 0 && {
      handled: handled.map(({ from, to }) => ({ from: Number(from), to: Number(to) })),
    }),
    running: running.map(({ topic, id, sequence, attempt, startedAtMs }) => ({
      topic,
      id,
      sequence: Number(sequence),
      attempt: Number(attempt),
      startedAt: new Date(Number(startedAtMs)),
    })),
    delayed: delayed.map(({ topic, id, sequence, attempts, nextAttemptAtMs, error }) => ({
      topic,
      id,
      sequence: Number(sequence),
      attempts: Number(attempts),
      nextAttemptAt: new Date(Number(nextAttemptAtMs)),
      ...(error !== undefined && { error }),
    })),
  }
}
