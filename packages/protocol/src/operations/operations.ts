/**
 * The table of operations. The gRPC client, the gRPC server and the forwarding in a cluster all work
 * from it. CONTRIBUTING.md says how to add one.
 *
 * On the caller's side, `request` checks the arguments and builds the message, and `result` decodes the response. On
 * the server, `serve` calls the log. An earlier server ignores fields that it does not know, so some responses have a
 * flag, such as `knowsPeriods`, that proves it has applied them. `earlyTimes` says that the client understands times
 * before 1970. Without it, `checkClientKnows` refuses to send one.
 */
import { create } from '@bufbuild/protobuf'
import {
  ArgumentError,
  type HistogramOptions,
  type ReadTopics,
  type SeekOptions,
} from '@goethe/core'
import { withJson } from '@goethe/core/internal/api'
import {
  checkConsistencyOptions,
  checkCursors,
  checkHistory,
  checkQuery,
  checkRedact,
  checkReplay,
  checkRetention,
  checkSelector,
  checkTopics,
  exactHistogram,
  idOfTime,
  isTimePosition,
  nameBytes,
  textOfTime,
  type OwnTrimOptions,
} from '@goethe/core/internal/arguments'
import { listPageDefault } from '@goethe/core/internal/basics'
import { type CheckedSeek, checkSeek } from '@goethe/core/internal/read'
import { checkDeleteOptions, hasConditions, warnOfRedaction } from '@goethe/core/internal/removal'
import { consistencyFromMessage, consistencyToMessage } from '../convert/consistency.js'
import { cursorFromMessage, cursorToMessage, replayFromMessage } from '../convert/cursors.js'
import { eventFromMessage, eventToMessage } from '../convert/events.js'
import {
  nearestFromMessage,
  nearestToMessage,
  positionFromMessage,
  positionToMessage,
  timeToMessage,
} from '../convert/positions.js'
import {
  readTopicsFromMessage,
  selectorFromMessage,
  selectorToMessage,
} from '../convert/selectors.js'
import {
  bucketFromMessage,
  bucketToMessage,
  retentionFromMessage,
  retentionToMessage,
  topicFromMessage,
  topicToMessage,
  trimFromMessage,
  trimToMessage,
} from '../convert/topics.js'
import { queryFromMessage, queryToMessage } from '../convert/event-query.js'
import * as messages from '../messages.js'
import { notEmpty } from '../errors/not-empty.js'
import { unknownToServer } from '../errors/older-server.js'
import { type ArgumentsOf, type Operation, type OperationName, operation } from './operation.js'
import { runScheduledOperation, scheduledOperation } from './scheduled-operation.js'
import { eventLogMethods as methods } from '../services/service.js'
import { conditionalDeletion } from './conditional-deletion.js'
import { consumerOperations } from './consumer-operations.js'
import { projectionOperations } from './projection-operations.js'
import { checkClientKnows, earlyMsOf, timeOfFields } from '../fields/time-fields.js'
import { previewOperation } from './preview-operation.js'
import { trimOptionsFromMessage, trimPositionToMessage } from './trim-position.js'

/** `byTime` is true if the position is a time, and no id. */
export function seekRequest(
  topics: ReadTopics,
  { start, time, nearest, comparesTimes, consistency }: CheckedSeek,
  { match }: SeekOptions,
  byTime: boolean,
): messages.SeekRequest {
  const request: messages.SeekRequest = {
    $typeName: 'goethe.v1.SeekRequest',
    topic: typeof topics === 'string' ? topics : '',
    position:
      byTime && time !== undefined
        ? timeToMessage(textOfTime(time, comparesTimes))
        : positionToMessage(start),
    match: queryToMessage(checkQuery(match)),
    nearest: nearestToMessage(nearest),
    consistency: consistencyToMessage(consistency),
    earlyTimes: true,
  }
  if (typeof topics !== 'string') request.topics = selectorToMessage(topics)
  return request
}

const table = {
  seek: operation('seek', methods.seek, {
    kind: 'read',
    request: (topics, position, options = {}) =>
      seekRequest(topics, checkSeek(topics, position, options), options, isTimePosition(position)),
    async serve(log, { topic, topics, position, match, nearest, consistency, earlyTimes }) {
      const isLatest = position?.at.case === 'time' && position.at.value === 'latest'
      const at = isLatest ? 'latest' : notEmpty(positionFromMessage(position), 'The position')
      if (topics !== undefined && topic !== '')
        throw new ArgumentError("'topic' and 'topics' cannot be combined; pass one of them")
      const event = await log.seek(readTopicsFromMessage(topics) ?? topic, at, {
        match: queryFromMessage(match),
        nearest: nearestFromMessage(nearest),
        consistency: consistencyFromMessage(consistency),
      })
      checkClientKnows(event?.time, earlyTimes)
      const $typeName = 'goethe.v1.SeekResponse'
      return event === undefined ? { $typeName } : { $typeName, event: eventToMessage(event) }
    },
    result: ({ event }) => event && eventFromMessage(event),
  }),

  topics: operation('topics', methods.listTopics, {
    kind: 'read',
    request(options = {}) {
      const { prefix, after = '', limit, trimmedAfter, deletedAfter } = checkTopics(options)
      return create(messages.ListTopicsRequestSchema, {
        prefix,
        after,
        limit,
        ...(trimmedAfter !== undefined && { trimmedAfter }),
        ...(deletedAfter !== undefined && { deletedAfter }),
      })
    },
    async serve(log, { prefix, after, limit, trimmedAfter, deletedAfter }) {
      const topics = await log.topics({
        prefix,
        // The client filters out dead-letter topics itself, so that a client of release 0.14 still gets all topics.
        deadLetters: true,
        trimmedAfter,
        deletedAfter,
        limit: limit || listPageDefault,
        ...(after !== '' && { after }),
      })
      return create(messages.ListTopicsResponseSchema, {
        topics,
        onlyTrimmed: (trimmedAfter ?? deletedAfter) !== undefined,
      })
    },
    result({ topics, onlyTrimmed }, { trimmedAfter, deletedAfter }) {
      if ((trimmedAfter ?? deletedAfter) === undefined || onlyTrimmed) return topics
      throw unknownToServer("the options 'trimmedAfter' and 'deletedAfter'")
    },
  }),

  describe: operation('describe', methods.describeTopic, {
    kind: 'read',
    request(topic, options) {
      nameBytes('topic', topic)
      const consistency = consistencyToMessage(checkConsistencyOptions(options))
      return create(messages.DescribeTopicRequestSchema, { topic, consistency, earlyTimes: true })
    },
    async serve(log, { topic, consistency, earlyTimes }) {
      const options = { consistency: consistencyFromMessage(consistency) }
      const description = await log.describe(topic, options)
      for (const place of [description.first, description.last])
        checkClientKnows(place?.time, earlyTimes)
      return topicToMessage(description)
    },
    result: (response) => withJson(topicFromMessage(response)),
  }),

  histogram: operation('histogram', methods.histogram, {
    kind: 'read',
    request(topics, options = {}) {
      const exact = exactHistogram(options)
      checkSelector(topics)
      return create(messages.HistogramRequestSchema, {
        topics: selectorToMessage(topics),
        ...exact,
        since: exact.since && idOfTime(exact.since),
        until: exact.until && idOfTime(exact.until),
        sinceMs: earlyMsOf(exact.since),
        untilMs: earlyMsOf(exact.until),
      })
    },
    async serve(log, { topics, from, to, since, until, sinceMs, untilMs, interval, timeZone }) {
      const buckets = await log.histogram(
        notEmpty(selectorFromMessage(topics), "The field 'topics'"),
        {
          from,
          to,
          since: timeOfFields(since, sinceMs),
          until: timeOfFields(until, untilMs),
          timeZone,
          ...(interval !== '' && {
            interval: interval as NonNullable<HistogramOptions['interval']>,
          }),
        },
      )
      return create(messages.HistogramResponseSchema, {
        buckets: buckets.map(bucketToMessage),
        knowsPeriods: true,
        byTime: true,
      })
    },
    result({ buckets, knowsPeriods }, { since, until, timeZone }) {
      if (knowsPeriods || (since ?? until ?? timeZone) === undefined)
        return buckets.map(bucketFromMessage)
      throw unknownToServer("'since', 'until' and 'timeZone' in a histogram")
    },
  }),

  cursors: operation('cursors', methods.listCursors, {
    kind: 'read',
    request(options = {}) {
      const { topic = '', after, limit } = checkCursors(options)
      return create(messages.ListCursorsRequestSchema, { topic, limit, ...(after && { after }) })
    },
    async serve(log, { topic, limit, after }) {
      const cursors = await log.cursors({
        limit: limit || listPageDefault,
        ...(topic !== '' && { topic }),
        ...(after !== undefined && { after: { topic: after.topic, consumer: after.consumer } }),
      })
      return create(messages.ListCursorsResponseSchema, { cursors: cursors.map(cursorToMessage) })
    },
    result: ({ cursors }) => cursors.map((cursor) => withJson(cursorFromMessage(cursor))),
  }),

  history: operation('history', methods.history, {
    kind: 'read',
    request(options) {
      const { at } = checkHistory(options)
      const includes = options?.includes ?? ''
      return create(messages.HistoryRequestSchema, {
        includes,
        now: options?.now === true,
        ...(at !== undefined && { at }),
        ...(options?.of !== undefined && { of: selectorToMessage(options.of) }),
      })
    },
    async serve(log, request) {
      const options = {
        at: request.at,
        includes: request.includes || undefined,
        of: readTopicsFromMessage(request.of),
        now: request.now,
      }
      const { point, includes, removals = '', nowMs } = await log.history(options)
      return create(messages.HistoryResponseSchema, {
        point,
        removals,
        ...(includes !== undefined && { includes }),
        ...(nowMs !== undefined && { nowMs: BigInt(nowMs) }),
      })
    },
    result: ({ point, includes, removals, nowMs }) => ({
      point,
      includes,
      ...(removals !== '' && { removals }),
      ...(nowMs !== undefined && { nowMs: Number(nowMs) }),
    }),
  }),

  scheduled: scheduledOperation,
  runScheduled: runScheduledOperation,

  ...projectionOperations,
  ...consumerOperations,

  previewRemoval: previewOperation,

  trim: operation('trim', methods.trimTopic, {
    kind: 'write',
    request: (topic, options: OwnTrimOptions) =>
      create(messages.TrimTopicRequestSchema, {
        topic,
        before: trimPositionToMessage(topic, options),
        isExpiry: options.isExpiry === true,
      }),
    async serve(log, { topic, before, isExpiry }) {
      const options = { ...trimOptionsFromMessage(before), ...(isExpiry && { isExpiry }) }
      return trimToMessage(await log.trim(topic, options))
    },
    result: trimFromMessage,
  }),

  replayDeadLetters: operation('replayDeadLetters', methods.replayDeadLetters, {
    kind: 'write',
    request(topic, options = {}) {
      const { match, limit } = checkReplay(topic, options)
      return create(messages.ReplayDeadLettersRequestSchema, {
        topic,
        match: queryToMessage(match),
        consumer: options.consumer ?? '',
        within: (options.within ?? []).map(selectorToMessage),
        ...(limit !== Infinity && { limit: BigInt(limit) }),
      })
    },
    async serve(log, { topic, match, consumer, limit, within }) {
      const { count, unknown, refused } = await log.replayDeadLetters(topic, {
        match: queryFromMessage(match),
        ...(consumer !== '' && { consumer }),
        ...(limit !== undefined && { limit: Number(limit) }),
        ...(within.length > 0 && { within: within.map((topics) => selectorFromMessage(topics)!) }),
      })
      return create(messages.ReplayDeadLettersResponseSchema, {
        count: BigInt(count),
        unknown: BigInt(unknown),
        refused: BigInt(refused?.count ?? 0),
        refusalReason: refused?.reason ?? '',
      })
    },
    result: replayFromMessage,
  }),

  redact: operation('redact', methods.redactEvents, {
    kind: 'write',
    request(topics, options) {
      const { query, period, reason, keepTags, dryRun } = checkRedact(topics, options)
      const settings = { reason, keepTags, dryRun, refuseOtherTags: options.keepTags === undefined }
      const [sinceMs, untilMs] = [period?.since, period?.until].map(
        (time) => time && BigInt(time.getTime()),
      )
      return create(messages.RedactEventsRequestSchema, {
        topics: selectorToMessage(topics),
        match: queryToMessage(query),
        ...(period === undefined ? { settings } : { period: { settings, sinceMs, untilMs } }),
      })
    },
    async serve(log, request) {
      const { topics, match, reason, period } = request
      if (period !== undefined && (reason !== '' || request.settings !== undefined))
        throw new ArgumentError("With 'period', the fields 'reason' and 'settings' must be empty")
      const { settings } = period ?? request
      const warnings: string[] = []
      const keepTags = settings?.keepTags ?? []
      const { count } = await log.redact(
        notEmpty(selectorFromMessage(topics), "The field 'topics'"),
        {
          ...((period === undefined || match.length > 0) && {
            match: notEmpty(queryFromMessage(match), "The field 'match'"),
          }),
          ...(period?.sinceMs !== undefined && { since: new Date(Number(period.sinceMs)) }),
          ...(period?.untilMs !== undefined && { until: new Date(Number(period.untilMs)) }),
          reason: settings?.reason || reason,
          keepTags: settings?.refuseOtherTags && keepTags.length === 0 ? undefined : keepTags,
          dryRun: settings?.dryRun,
          onWarning: (text) => void warnings.push(text),
        },
      )
      return create(messages.RedactEventsResponseSchema, { count: BigInt(count), warnings })
    },
    result: ({ count }) => ({ count: Number(count) }),
    warn: ({ warnings }, { log, args: [, options] }) => warnOfRedaction(log, options, warnings),
  }),

  setRetention: operation('setRetention', methods.setRetention, {
    kind: 'write',
    request(topic, retention) {
      const kept = retentionToMessage(checkRetention(retention))
      nameBytes('topic', topic)
      return create(messages.SetRetentionRequestSchema, {
        topic,
        ...(kept !== undefined && { retention: kept }),
      })
    },
    async serve(log, { topic, retention }) {
      await log.setRetention(topic, retentionFromMessage(retention))
      return create(messages.SetRetentionResponseSchema)
    },
    result: () => undefined,
  }),

  deleteTopic: operation('deleteTopic', methods.deleteTopic, {
    kind: 'write',
    request(topic, options) {
      if (hasConditions(checkDeleteOptions(options)))
        throw new ArgumentError('DeleteTopic has no conditions; send DeleteTopicIf')
      nameBytes('topic', topic)
      return create(messages.DeleteTopicRequestSchema, { topic })
    },
    async serve(log, { topic }) {
      await log.deleteTopic(topic)
      return create(messages.DeleteTopicResponseSchema)
    },
    result: () => undefined,
  }),
}

/** Each operation of `EventLogApi`, by the name of its method there. */
export const operations: { readonly [Name in OperationName]: Operation<Name> } = table

/** The operation with which a caller sends a call. Throws ArgumentError for wrong conditions of a deletion. */
export function operationFor<Name extends OperationName>(
  name: Name,
  args: ArgumentsOf<Name>,
): Operation<Name> {
  const isConditional =
    name === 'deleteTopic' &&
    hasConditions(checkDeleteOptions((args as ArgumentsOf<'deleteTopic'>)[1]))
  return isConditional ? (conditionalDeletion as unknown as Operation<Name>) : operations[name]
}
