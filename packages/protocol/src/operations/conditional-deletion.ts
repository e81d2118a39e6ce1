/**
 * `deleteTopic` with conditions has a method of its own. A server skips fields that it does not know, but refuses such
 * a method. So no server deletes a topic without checking the conditions.
 */
import { create } from '@bufbuild/protobuf'
import { nameBytes } from '@goethe/core/internal/arguments'
import { checkDeleteOptions } from '@goethe/core/internal/removal'
import * as messages from '../messages.js'
import { type Operation, operation } from './operation.js'
import { eventLogMethods as methods } from '../services/service.js'

export const conditionalDeletion: Operation<'deleteTopic'> = operation(
  'deleteTopic',
  methods.deleteTopicIf,
  {
    kind: 'write',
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
      await log.deleteTopic(topic, { ifUnused, ...(lastId !== undefined && { lastId }) })
      return create(messages.DeleteTopicIfResponseSchema)
    },
    result: () => undefined,
  },
)
