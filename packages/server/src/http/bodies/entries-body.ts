/** Parses the body of an append to several topics, and that of a scheduled event. */
import { itemCosts } from '@goethe/protocol'
import {
  checkJsonText,
  countValues,
  elementsOfJson,
  parseExactText,
  quoteJsonMembers,
  textOfBody,
} from '@goethe/protocol/text'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ServerContext } from '../../server-context.js'
import { type Spend, spenderOf } from './body-cost.js'
import { contentTypeOf } from './content-type.js'

/**
 * Makes the routes of `app` parse JSON with `parseEntriesBody`. Returns a function that finds a request's `Spend`,
 * which counts the memory of parsed items, so that the route can go on counting.
 */
export function takeEntriesBodies(
  app: FastifyInstance,
  context: ServerContext,
): (request: FastifyRequest) => Spend {
  const spenders = new WeakMap<FastifyRequest, Spend>()
  app.removeContentTypeParser('application/json')
  app.addContentTypeParser<Buffer>(
    'application/json',
    { parseAs: 'buffer' },
    async (request: FastifyRequest, body: Buffer) => {
      const spend = spenderOf(context, request, body)
      spenders.set(request, spend)
      return parseEntriesBody(body, contentTypeOf(request).charset, spend)
    },
  )
  return (request) => spenders.get(request)!
}

/**
 * Parses `{ "entries": [{ "topic": …, "events": […] }] }`, or a list of those in `appends`. Each event, also a
 * scheduled one, stays the JSON text that the client has sent, so that its numbers keep their digits. Throws GOETHE_INVALID_ARGUMENT.
 */
export function parseEntriesBody(
  body: Uint8Array,
  charset: string | undefined,
  spend: Spend,
): unknown {
  const text = textOfBody(body, 'The body', charset)
  checkJsonText(text, 'The body')
  const quoted = quoteJsonMembers(text, ['events', 'event'], () => spend(itemCosts.append))
  spend(itemCosts.described * countValues(quoted, 'The body'))
  const parsed = parseExactText(quoted, 'The body')
  const appends = [parsed, ...listOf(parsed, 'appends')]
  for (const entry of appends.flatMap((append) => listOf(append, 'entries'))) {
    const holder = (entry ?? {}) as { events?: unknown }
    if (typeof holder.events === 'string') holder.events = textsOfEvents(holder.events, spend)
  }
  return parsed
}

function listOf(holder: unknown, name: string): unknown[] {
  const list = (holder as Record<string, unknown> | null)?.[name]
  return Array.isArray(list) ? list : []
}

/** Leaves a value that is not an array to the schema, which refuses it. */
function textsOfEvents(json: string, spend: Spend): unknown {
  if (json.startsWith('[')) return elementsOfJson(json, () => spend(itemCosts.event))
  spend(itemCosts.value * countValues(json, 'The body'))
  return JSON.parse(json)
}
