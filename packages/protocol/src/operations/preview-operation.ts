/** The operation `previewRemoval`, for the table in `operations.ts`. */
import { create } from '@bufbuild/protobuf'
import { checkRemoval } from '@goethe/core/internal/arguments'
import { retentionFromMessage, retentionToMessage } from '../convert/topics.js'
import * as messages from '../messages.js'
import { eventLogMethods as methods } from '../services/service.js'
import { operation } from './operation.js'
import { trimOptionsFromMessage, trimPositionToMessage } from './trim-position.js'

export const previewOperation = operation('previewRemoval', methods.previewRemoval, {
  kind: 'leader-read',
  request(topic, given) {
    const removal = checkRemoval(topic, given)
    return create(messages.PreviewRemovalRequestSchema, {
      topic,
      removal:
        'retention' in removal
          ? { case: 'retention', value: retentionToMessage(removal.retention)! }
          : { case: 'before', value: trimPositionToMessage(topic, removal) },
    })
  },
  async serve(log, { topic, removal }) {
    const preview = await log.previewRemoval(
      topic,
      removal.case === 'retention'
        ? { retention: retentionFromMessage(removal.value)! }
        : trimOptionsFromMessage(removal.value),
    )
    const { earliestTime, latestTime } = preview
    return create(messages.PreviewRemovalResponseSchema, {
      count: BigInt(preview.count),
      keptCount: BigInt(preview.keptCount),
      throughSequence: BigInt(preview.throughSequence),
      beforeId: preview.beforeId,
      ...(earliestTime && { earliestMs: BigInt(earliestTime.getTime()) }),
      ...(latestTime && { latestMs: BigInt(latestTime.getTime()) }),
      delayedCount: BigInt(preview.delayedCount),
      heldBy: preview.heldBy ?? '',
      leavesOlder: preview.leavesOlder,
      deadLetterCount: BigInt(preview.deadLetterCount),
    })
  },
  result: ({ earliestMs, latestMs, ...response }) => ({
    count: Number(response.count),
    keptCount: Number(response.keptCount),
    throughSequence: Number(response.throughSequence),
    beforeId: response.beforeId,
    earliestTime: earliestMs === undefined ? undefined : new Date(Number(earliestMs)),
    latestTime: latestMs === undefined ? undefined : new Date(Number(latestMs)),
    delayedCount: Number(response.delayedCount),
    heldBy: response.heldBy || undefined,
    leavesOlder: response.leavesOlder,
    deadLetterCount: Number(response.deadLetterCount),
  }),
})
