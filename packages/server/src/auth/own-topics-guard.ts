/**
 * Keeps callers from changing the topics in which the server has its own records, which are the state of Durable
 * Streams.
 */
import { type AppendConditions, GoetheError, type ReadTopics } from '@goethe/core'
import { checkCursorTopics } from '@goethe/core/internal/arguments'
import { isOwnTopic, ownTopicPrefix } from '@goethe/core/internal/format'
import { retentionsOf } from '@goethe/core/internal/removal'
import { isStreamRecord } from '@goethe/durable-streams'
import { type ArgumentsOf, callOperation, operations } from '@goethe/protocol'
import { boundLog } from '../store/bound-log.js'
import type { ServedLog } from '../store/served-log.js'

/**
 * Returns a log in which the server's own topics are read-only, whatever rights a caller has. Only an
 * import can append to them, for which `authorized` checks the right.
 */
export function guardOwnTopics(log: ServedLog): ServedLog {
  const guarded: Partial<ServedLog> = {
    ...guardedWrites(log),
    append(topic, events, options) {
      if (isOwn(topic) && !options?.keepRecords) return Promise.reject(readOnly(topic))
      const scheduled = ownScheduled(topic, options)
      return scheduled ? Promise.reject(readOnly(scheduled)) : log.append(topic, events, options)
    },
    schedule: async (topic, event, options) => log.schedule(notOwn(topic), event, options),
    unschedule: async (topic, key) => log.unschedule(notOwn(topic), key),
    appendAll(entries, options) {
      const own = entries.find(({ topic, keepRecords }) => isOwn(topic) && !keepRecords)
      const topic =
        own?.topic ?? entries.map((entry) => ownScheduled(entry.topic, entry)).find(Boolean)
      return topic ? Promise.reject(readOnly(topic)) : log.appendAll(entries, options)
    },
    // A cursor there records when a stream was read, or would keep old records from being removed.
    cursor: (topics, consumer, options) => log.cursor(noneOwn(topics), consumer, options),
    consumer(topics, consumer, options) {
      notOwn(options?.deadLetter)
      return log.consumer(noneOwn(topics), consumer, options)
    },
    setHold: async (topics, consumer, hold) => log.setHold(noneOwn(topics), consumer, hold),
    async setRetention(topic, retention) {
      await log.setRetention(retention === null ? topic : notOwn(topic), retention)
      // A caller has set it, so `decide` in the program that serves the log must not take it for that program's own
      // retention, and refuse the topic.
      retentionsOf(log)?.note(topic, null)
    },
    async deleteTopic(topic, options) {
      // A topic whose record is lost or foreign blocks its stream until somebody deletes it.
      const last = isOwn(topic) ? await log.seek(topic, 'end', linearizable) : undefined
      if (last !== undefined && isStreamRecord(last)) throw readOnly(topic)
      return log.deleteTopic(topic, options)
    },
  }
  return Object.setPrototypeOf(guarded, boundLog(log)) as ServedLog
}

/** Guards all operations that write, so that a new one needs no code here. */
function guardedWrites(log: ServedLog): Partial<ServedLog> {
  const writes = Object.values(operations).filter(({ kind }) => !kind.endsWith('read'))
  return Object.fromEntries(
    writes.map(({ name }) => [
      name,
      async (...args: ArgumentsOf<typeof name>) => {
        notOwn(args[0])
        return callOperation(log, name, args)
      },
    ]),
  )
}

/** One of the server's own topics for which an append schedules an event. Not even an import may do that. */
function ownScheduled(ofAppend: string, conditions?: AppendConditions): string | undefined {
  if (!Array.isArray(conditions?.schedule)) return undefined
  return conditions.schedule.map((entry) => entry?.topic ?? ofAppend).find(isOwn)
}

const linearizable = { consistency: 'linearizable' } as const

function isOwn(topics: unknown): topics is string {
  return typeof topics === 'string' && isOwnTopic(topics)
}

function notOwn<Topics>(topics: Topics): Topics {
  if (isOwn(topics)) throw readOnly(topics)
  return topics
}

/** A list or a prefix can name such topics too. Consumers of a shorter prefix skip them. */
function noneOwn(topics: ReadTopics): ReadTopics {
  const { selector } = checkCursorTopics(topics)
  if (selector.type === 'list') selector.topics.forEach(notOwn)
  else notOwn(selector.type === 'topic' ? selector.topic : selector.prefix)
  return topics
}

function readOnly(topic: string): GoetheError {
  return new GoetheError(
    'GOETHE_FORBIDDEN',
    `Callers can only read topics that start with '${ownTopicPrefix}', because the server keeps ` +
      'the state of Durable Streams there; change or delete the stream at /v1/stream/',
    { details: { topic } },
  )
}
