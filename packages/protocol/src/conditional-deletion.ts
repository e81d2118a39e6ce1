/**
 * `deleteTopic` with conditions has a method of its own. An earlier server would skip new fields of DeleteTopic and
 * delete the topic, but it refuses a method that it does not know.
 */
import { create } from '@bufbuild/protobuf'
import { isGoetheError } from '@goethe/core'
import { nameBytes } from '@goethe/core/contract'
import { checkDeleteOptions } from '@goethe/core/internal'
import * as messages from './messages.js'
import { unknownToServer } from './older-server.js'
import { type Operation, operation } from './operation.js'
import { eventLogMethods as methods } from './service.js'

const subject = "the options 'lastId' and 'ifUnused' of deleteTopic"

export const conditionalDeletion: Operation<'deleteTopic'> = operation(
  'deleteTopic',
  methods.deleteTopicIf,
  {
    kind: 'write',
    subject,
    request(topic, options) {
      nameBytes('topic', topic)
      const { lastId, ifUnused } = checkDeleteOptions(options)
      return create(messages.DeleteTopicIfRequestSchema, {
        topic,
        ifUnused,
        ...(lastId !== undefined && { lastId }),
      })
    },
    async serve(log, { topic, lastId, ifUnused }) {
      await log.deleteTopic(topic, { lastId, ifUnused })
      return create(messages.DeleteTopicIfResponseSchema)
    },
    result: () => undefined,
    explain(error, who) {
      // A follower gets this refusal from an earlier leader.
      if (!isGoetheError(error, 'GOETHE_INVALID_ARGUMENT')) return
      if (error.message.includes(methods.deleteTopicIf.path))
        throw unknownToServer(subject, who, error)
    },
  },
)
