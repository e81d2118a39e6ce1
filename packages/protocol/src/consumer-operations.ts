/** The operations that describe a consumer and settle a dead letter, for the table in `operations.ts`. */
import { create } from '@bufbuild/protobuf'
import { withJson } from '@goethe/core/contract'
import { checkDescribeConsumer, checkSettle } from '@goethe/core/internal'
import { selectorFromMessage, selectorToMessage } from './convert.js'
import * as messages from './gen/goethe/v1/consume_pb.js'
import { operation } from './operation.js'
import { eventLogMethods as methods } from './service.js'

export const consumerOperations = {
  describeConsumer: operation('describeConsumer', methods.describeConsumer, {
    kind: 'leader-read',
    request(selector, consumer, options) {
      const { topics, limit } = checkDescribeConsumer(selector, consumer, options)
      return create(messages.DescribeConsumerRequestSchema, { topic: topics.name, consumer, limit })
    },
    async serve(log, { topic, consumer, limit }) {
      const {
        instances,
        delayed,
        handled = [],
      } = await log.describeConsumer(topic, consumer, { limit })
      return create(messages.DescribeConsumerResponseSchema, {
        instances,
        handled: handled.map(({ from, to }) => ({ from: BigInt(from), to: BigInt(to) })),
        delayed: delayed.map(({ sequence, attempts, nextAttemptAt, ...others }) => ({
          sequence: BigInt(sequence),
          attempts: BigInt(attempts),
          nextAttemptAtMs: BigInt(nextAttemptAt.getTime()),
          ...others,
        })),
      })
    },
    result: ({ instances, delayed, handled }) =>
      withJson({
        instances,
        ...(handled.length > 0 && {
          handled: handled.map(({ from, to }) => ({ from: Number(from), to: Number(to) })),
        }),
        delayed: delayed.map(({ topic, id, sequence, attempts, nextAttemptAtMs, error }) => ({
          topic,
          id,
          sequence: Number(sequence),
          attempts: Number(attempts),
          nextAttemptAt: new Date(Number(nextAttemptAtMs)),
          ...(error !== undefined && { error }),
        })),
      }),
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
}
