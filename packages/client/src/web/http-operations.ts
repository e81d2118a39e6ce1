/** The operations of the log as requests of the HTTP API. `results.ts` converts their responses. */
import {
  type AbortSignalLike,
  ArgumentError,
  type RedactResult,
  type ReplayResult,
  type RetryNowResult,
  type RunOutcome,
  type TopicsOptions,
  type TrimOptions,
} from '@goethe/core'
import { withJson } from '@goethe/core/internal/api'
import {
  checkConsistencyOptions,
  checkCursors,
  checkDiscard,
  checkHistory,
  checkQuery,
  checkReadTopics,
  checkRedact,
  checkRemoval,
  checkReplay,
  checkReport,
  checkRetention,
  checkSelector,
  checkSettle,
  checkTopics,
  checkTrim,
  exactHistogram,
  isTimePosition,
  itemsOf,
  nameBytes,
  textOfTime,
  timeOfTrim,
  topicsArgument,
} from '@goethe/core/internal/arguments'
import {
  checkDescribeConsumer,
  checkPauseConsumer,
  checkRetryNow,
} from '@goethe/core/internal/consumer'
import { checkSetHold } from '@goethe/core/internal/cursor'
import { checkSeek, plainTopicOf } from '@goethe/core/internal/read'
import { checkDeleteOptions, hasConditions, warnOfRedaction } from '@goethe/core/internal/removal'
import { checkScheduled } from '@goethe/core/internal/schedule'
import type { CallsInFlight } from '../calls-in-flight.js'
import type { Operations } from '../transport.js'
import { idText, matchText, positionText, topicsQuery } from './query.js'
import { type EventJson, eventOfJson } from './read/event-json.js'
import { type Query, type Requests, type WebRequest, pathPart } from './requests.js'
import {
  type BucketJson,
  type ConsumerJson,
  type CursorJson,
  type PreviewJson,
  type ProjectionJson,
  type TopicJson,
  type TrimJson,
  bucketOfJson,
  consumerOfJson,
  cursorOfJson,
  previewOfJson,
  projectionOfJson,
  topicOfJson,
  trimOfJson,
} from './results.js'
import { type WaitingJson, waitingOfJson } from './waiting-json.js'

function topicsRequest(options: TopicsOptions): WebRequest {
  return { path: '/topics', query: { ...checkTopics(options) } }
}

export function httpOperations(requests: Requests, calls: CallsInFlight): Operations {
  const { clock } = requests.options

  /** Makes a call that `close` waits for. */
  function call<Answer>(request: WebRequest, signal?: AbortSignalLike): Promise<Answer> {
    return calls.add(requests.call<Answer>(request, signal))
  }

  function post<Answer>(path: string, body: object, signal?: AbortSignalLike): Promise<Answer> {
    return call({ method: 'POST', path, body: JSON.stringify(body) }, signal)
  }

  return {
    async scheduled(topics, options) {
      const query = { ...checkScheduled(topics, options), ...topicsQuery(checkSelector(topics)) }
      const { events } = await call<{ events: WaitingJson[] }>({ path: '/scheduled', query })
      return events.map(waitingOfJson)
    },

    async runScheduled(topic, position) {
      const path = `${pathOf(topic)}/run-scheduled`
      return (await post<{ outcome: RunOutcome }>(path, { position })).outcome
    },

    async seek(topics, position, options = {}) {
      const seek = checkSeek(topics, position, options, clock)
      const { from, nearest, comparesTimes, consistency } = seek
      // A plain seek in one topic goes to the route of that topic, and any other to the general one.
      const topic = plainTopicOf(topics, seek, options)
      const byTime = isTimePosition(position) || undefined
      const { event } = await call<{ event: EventJson | null }>({
        path: topic === undefined ? '/seek' : `/topics/${pathPart(topic)}/seek`,
        query: {
          ...(topic === undefined && topicsQuery(checkReadTopics(topics))),
          at: byTime ? textOfTime(seek.time!, comparesTimes) : positionText(from),
          match: matchText(checkQuery(options.match)),
          byTime,
          nearest,
          consistency,
        },
      })
      return event === null ? undefined : eventOfJson(event)
    },

    async topics(options = {}) {
      return (await call<{ topics: string[] }>(topicsRequest(options))).topics
    },

    async trimmedTopics(options, signal) {
      return (await requests.call<{ topics: string[] }>(topicsRequest(options), signal)).topics
    },

    async describe(topic, options) {
      const path = pathOf(topic)
      const query = { consistency: checkConsistencyOptions(options) }
      return topicOfJson(await call<TopicJson>({ path, query }))
    },

    async histogram(topics, options = {}) {
      const { interval, timeZone, ...times } = exactHistogram(options, clock)
      const query: Query = {
        interval,
        timeZone,
        byTime: true,
        ...topicsQuery(checkSelector(topics)),
        ...Object.fromEntries(Object.entries(times).map(([name, id]) => [name, idText(id)])),
      }
      const { buckets } = await call<{ buckets: BucketJson[] }>({ path: '/histogram', query })
      return buckets.map(bucketOfJson)
    },

    async cursors(options = {}) {
      const { topic, after, limit } = checkCursors(options)
      const query = { topic, limit, afterTopic: after?.topic, afterConsumer: after?.consumer }
      const { cursors } = await call<{ cursors: CursorJson[] }>({ path: '/cursors', query })
      return cursors.map(cursorOfJson)
    },

    async trim(topic, options) {
      const path = `${pathOf(topic)}/trim`
      const body = trimFields(topic, options)
      const { isExpiry } = options
      const json = await post<TrimJson>(path, { ...body, isExpiry }).catch((error: unknown) => {
        // A server of release 0.14 refuses that field.
        if (!isExpiry || !(error instanceof ArgumentError)) throw error
        return post<TrimJson>(path, body)
      })
      return trimOfJson(json)
    },

    async previewRemoval(topic, removal) {
      const checked = checkRemoval(topic, removal)
      const query =
        'before' in checked
          ? { before: trimFields(topic, checked).before }
          : { ...checked.retention }
      const path = `${pathOf(topic)}/removal-preview`
      return previewOfJson(await call<PreviewJson>({ path, query }))
    },

    async projections() {
      const answer = await call<{ projections: ProjectionJson[] }>({ path: '/projections' })
      return answer.projections.map(projectionOfJson)
    },

    async reportProjection(topics, name, report, options) {
      const { selector, checked } = checkReport(topics, name, report, options)
      const body = withJson({
        topics: topicsArgument(selector),
        name,
        ...(checked && { report: { ...checked, match: checked.match && itemsOf(checked.match) } }),
      })
      await post('/projections/report', body, options?.signal)
    },

    async replayDeadLetters(topic, options = {}) {
      const { match, limit } = checkReplay(topic, options)
      const { consumer, signal } = options
      const body = {
        match: match && itemsOf(match),
        consumer,
        limit: limit === Infinity ? undefined : limit,
      }
      return await post<ReplayResult>(`${pathOf(topic)}/replay`, body, signal)
    },

    async settleDeadLetter(topic, id, action) {
      checkSettle(topic, id, action)
      const body = { id: String(id), action }
      return (await post<{ settled: boolean }>(`${pathOf(topic)}/settle`, body)).settled
    },

    async discardDeadLetters(topic, ids) {
      checkDiscard(topic, ids)
      const body = { ids: ids.map(String) }
      return (await post<{ count: number }>(`${pathOf(topic)}/discard`, body)).count
    },

    async describeConsumer(topics, consumer, options) {
      const { topics: checked, limit, backlog } = checkDescribeConsumer(topics, consumer, options)
      const path = `${cursorPath(checked.name, consumer)}/work`
      return consumerOfJson(await call<ConsumerJson>({ path, query: { limit, backlog } }))
    },

    async pauseConsumer(topics, consumer) {
      await post(`${cursorPath(checkPauseConsumer(topics, consumer).name, consumer)}/pause`, {})
    },

    async resumeConsumer(topics, consumer) {
      await post(`${cursorPath(checkPauseConsumer(topics, consumer).name, consumer)}/resume`, {})
    },

    async retryNow(topics, consumer, options) {
      const { topics: checked, match, id, signal } = checkRetryNow(topics, consumer, options)
      const body = { match: match && itemsOf(match), id: id?.toString() }
      return await post<RetryNowResult>(`${cursorPath(checked.name, consumer)}/retry`, body, signal)
    },

    async setHold(topics, consumer, hold) {
      const path = cursorPath(checkSetHold(topics, consumer, hold).name, consumer)
      return (await post<{ exists: boolean }>(`${path}/hold`, { hold })).exists
    },

    async redact(topics, options, log) {
      const { query, period, reason, keepTags, dryRun } = checkRedact(topics, options, clock)
      const { count, warnings = [] } = await post<RedactJson>('/redact', {
        topics,
        match: query && itemsOf(query),
        since: period?.since?.toISOString(),
        until: period?.until?.toISOString(),
        reason,
        ...(options.keepTags !== undefined && { keepTags }),
        dryRun,
      })
      warnOfRedaction(log, options, warnings)
      return { count }
    },

    async waitForErasure(upTo, signal) {
      const request = { path: '/erasure', query: { upTo } }
      const answer = await call<{ erased: boolean; upTo: string }>(request, signal)
      return { erased: answer.erased, upTo: BigInt(answer.upTo) }
    },

    async setRetention(topic, retention) {
      const kept = checkRetention(retention)
      const path = `${pathOf(topic)}/retention`
      await call(
        kept === null
          ? { method: 'DELETE', path }
          : { method: 'PUT', path, body: JSON.stringify(kept) },
      )
    },

    async deleteTopic(topic, options, onRetry) {
      const path = pathOf(topic)
      const conditions = checkDeleteOptions(options)
      const { lastId, ifUnused } = conditions
      const body = JSON.stringify({ lastId: lastId?.toString(), ifUnused })
      // DELETE takes no conditions.
      await call(
        hasConditions(conditions)
          ? { method: 'POST', path: `${path}/delete`, body, onRetry }
          : { method: 'DELETE', path, onRetry },
      )
    },

    async history(options) {
      const { at, of, includes } = checkHistory(options)
      const query = { at, includes, now: options?.now || undefined, ...(of && topicsQuery(of)) }
      return {
        includes: undefined,
        ...(await call<{ point: string }>({ path: '/history', query })),
      }
    },
  }
}

type RedactJson = RedactResult & { warnings?: string[] }

function trimFields(topic: string, options: TrimOptions): { before: string; byTime?: true } {
  const first = checkTrim(topic, options)
  const time = timeOfTrim(first)
  return time === undefined
    ? { before: positionText(first) }
    : { before: textOfTime(time, true), byTime: true }
}

function pathOf(topic: string): string {
  nameBytes('topic', topic)
  return `/topics/${pathPart(topic)}`
}

function cursorPath(topics: string, consumer: string): string {
  return `/topics/${pathPart(topics)}/cursors/${pathPart(consumer)}`
}
