/** Appends entries for several topics: all or nothing, or as a series of such appends. */
import {
  type AppendEntry,
  GoetheError,
  type IdempotencyOptions,
  type UnscheduleEntry,
} from '@goethe/core'
import type { FastifyInstance } from 'fastify'
import type { ServerContext } from '../../server-context.js'
import { noteError } from '../call/answer-errors.js'
import { type EntryConditions, conditionsOfEntry } from './append-conditions.js'
import { appendAllBody, conditionNames, receiptSchema } from './append-schemas.js'
import { appendSeries, seriesMax } from './append-series.js'
import { type Spend, costOfTimesAndKeys } from '../bodies/body-cost.js'
import { logOf, sendJson } from '../call/call.js'
import { takeEntriesBodies } from '../bodies/entries-body.js'
import { eventOfJson } from './event-input.js'
import { receiptJson } from '../call/event-json.js'
import { idempotencyKeyOf, needsNoKey } from './idempotency-key.js'
import { type ScheduleJson, scheduleOfJson } from './schedule-input.js'
import { answers, object, problemSchema } from '../parameters/schemas.js'

interface EntryJson extends EntryConditions {
  topic: string
  events: string[]
  schedule?: ScheduleJson[]
  unschedule?: UnscheduleEntry[]
}

interface AppendJson extends IdempotencyOptions {
  entries: EntryJson[]
}

const receiptsProperty = { receipts: { type: 'array', items: receiptSchema } }

const config = {
  takesEvents: true,
  neverIgnores: {
    names: conditionNames,
    remedy: "Pass 'expect' or 'unless' in an entry of the body",
  },
}

/** The parser returns the events of the body as JSON texts. */
export function appendAllRoutes(app: FastifyInstance, context: ServerContext): void {
  const spenderOfRequest = takeEntriesBodies(app, context)
  app.post<{ Body: AppendJson }>(
    '/append-all',
    {
      schema: {
        operationId: 'appendAll',
        summary: 'Append to several topics, all or nothing',
        tags: ['events'],
        body: appendAllBody,
        response: answers(object(receiptsProperty)),
      },
      config,
    },
    async (request, reply) => {
      const entries = entriesOf(request.body, '', context.clock.now(), spenderOfRequest(request))
      const receipts = await logOf(request).appendAll(entries, {
        idempotencyKey: idempotencyKeyOf(request.headers, entries, request.body.idempotencyKey),
        fingerprint: request.body.fingerprint,
        signal: request.call.gone,
      })
      return sendJson(reply, JSON.stringify({ receipts: receipts.map(receiptJson) }))
    },
  )
  app.post<{ Body: { appends: AppendJson[] } }>(
    '/append-each',
    {
      schema: {
        operationId: 'appendEach',
        summary: 'Make several appends in their order, each with its own outcome',
        description:
          'Each append is a body of /append-all. The server stops early after a second, or after an ' +
          'error, but it passes most conflicts. It has not tried the appends without a result, so send them again.',
        tags: ['events'],
        body: object({ appends: { type: 'array', maxItems: seriesMax, items: appendAllBody } }, [
          'appends',
        ]),
        response: answers(
          object({
            results: {
              type: 'array',
              items: object({ ...receiptsProperty, error: problemSchema }),
            },
          }),
        ),
      },
      config,
    },
    async (request, reply) => {
      const now = context.clock.now()
      const spend = spenderOfRequest(request)
      const appends = request.body.appends.map((json, at) => {
        const { idempotencyKey, fingerprint } = json
        const entries = entriesOf(json, `appends[${at}].`, now, spend)
        return { entries, options: { idempotencyKey, fingerprint, signal: request.call.gone } }
      })
      const needsHeader = appends.some(
        ({ entries, options }) => options.idempotencyKey === undefined && !needsNoKey(entries),
      )
      if (needsHeader && request.headers['idempotency-key'] !== undefined) throw keyInHeader()
      const outcomes = await appendSeries(logOf(request), appends, context.clock)
      const results = outcomes.map((outcome) => {
        if (outcome.status === 'rejected')
          return `{"error":${noteError(context, request, outcome.reason).body}}`
        return JSON.stringify({ receipts: outcome.value.map(receiptJson) })
      })
      return sendJson(reply, `{"results":[${results.join(',')}]}`)
    },
  )
}

type Entry = AppendEntry &
  ReturnType<typeof conditionsOfEntry> & { payloads: ReturnType<typeof eventOfJson>[] }

/**
 * An error names the event by its path in the body, which begins with `path`. `spend` counts the memory of parsed
 * items.
 */
function entriesOf({ entries }: AppendJson, path: string, now: bigint, spend: Spend): Entry[] {
  const parsed = entries.map(({ topic, events, schedule, unschedule, ...conditions }, entry) => ({
    topic,
    payloads: events.map((event, index) =>
      eventOfJson(event, `${path}entries[${entry}].events[${index}]`, now, spend),
    ),
    ...conditionsOfEntry(conditions, now),
    schedule: schedule?.map((json, index) =>
      scheduleOfJson(json, `${path}entries[${entry}].schedule[${index}].event`, now, spend),
    ),
    unschedule,
  }))
  for (const { payloads, time } of parsed) spend(costOfTimesAndKeys(payloads, time))
  return parsed
}

function keyInHeader(): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    "The header Idempotency-Key cannot stand for several appends. Give each its own 'idempotencyKey'",
  )
}
