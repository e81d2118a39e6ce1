/** Splits `expireTopics` into a dry run and a run that removes no more than the dry run has found. */
import { type CursorDescription, type EventLogApi, type ExpiryLog, GoetheError } from '@goethe/core'
import { holdsOfManyTopics } from './holding-cursors.js'

export interface ExpiryPlan {
  /** Its trims and deletions only predict their outcome. */
  readonly dryLog: ExpiryLog
  /** It removes only what `dryLog` has predicted, also if more events are old by now, or a hold has ended. */
  readonly boundedLog: ExpiryLog
}

export function expiryPlan(log: EventLogApi): ExpiryPlan {
  const holdsOf = holdsOfManyTopics(log)
  const trims = new Map<string, { endId: bigint; heldBy: string | undefined }>()
  const lastIds = new Map<string, bigint | undefined>()
  const reads: Omit<ExpiryLog, 'trim' | 'deleteTopic'> = {
    read: (topics, options) => log.read(topics, options),
    topics: (options) => log.topics(options),
    describe: (topic) => log.describe(topic),
    history: (options) => log.history(options),
    cursors: (options) => log.cursors(options),
  }
  const dryLog: ExpiryLog = {
    ...reads,
    async trim(topic, { before }) {
      const preview = await log.previewRemoval(topic, { before })
      const { beforeId, heldBy } = preview
      // An expiry trims by an id of the past, so only the end of a hold can add events.
      trims.set(topic, { endId: heldBy === undefined ? (before as bigint) : beforeId, heldBy })
      return preview
    },
    async deleteTopic(topic, { lastId }) {
      if (await isInUse(log, topic, await holdsOf(topic))) throw inUse(topic)
      lastIds.set(topic, lastId)
    },
  }
  const boundedLog: ExpiryLog = {
    ...reads,
    async trim(topic, options) {
      const planned = trims.get(topic)
      if (planned === undefined) return { count: 0, throughSequence: 0, heldBy: undefined }
      // A dead letter may have got a hold since the dry run.
      const isLower = (options.before as bigint) < planned.endId
      const bounded = isLower ? options : { ...options, before: planned.endId }
      const result = await log.trim(topic, bounded)
      return { ...result, heldBy: result.heldBy ?? planned.heldBy }
    },
    async deleteTopic(topic, options) {
      if (lastIds.get(topic) !== options.lastId) throw inUse(topic)
      return log.deleteTopic(topic, options)
    },
  }
  return { dryLog, boundedLog }
}

function inUse(topic: string): GoetheError {
  return new GoetheError('GOETHE_CONFLICT', `Topic '${topic}' is in use`)
}

/** Whether `deleteTopic` with `ifUnused` refuses the topic. */
async function isInUse(
  log: EventLogApi,
  topic: string,
  holds: readonly CursorDescription[],
): Promise<boolean> {
  if ((await log.scheduled(topic, { limit: 1 })).length > 0) return true
  if (holds.some((cursor) => cursor.hold && cursor.topic === topic)) return true
  return (await log.previewRemoval(topic, { before: 'end' })).heldBy !== undefined
}
