/**
 * Refuses options that stand where their route does not read them: in the query, the body or a header. Most parts of a request that have a
 * schema reject unknown fields. The other parts must keep ignoring them, because gateways add their own.
 */
import { GoetheError } from '@goethe/core'
import type { FastifyContextConfig, FastifyInstance, FastifyRequest } from 'fastify'

declare module 'fastify' {
  interface FastifyContextConfig {
    /**
     * Options that the route refuses instead of ignoring them, even if it has no such option. A caller that sends one
     * expects a condition or a narrower effect, and nobody could undo the result.
     */
    neverIgnores?: { names: readonly string[]; remedy: string; guesses?: Guesses }
  }
}

/** For an option, the other names that callers may guess, as lower-case letters. */
type Guesses = Readonly<Record<string, RegExp>>

type Fields = Record<string, unknown>

interface Schema {
  properties?: Record<string, Schema>
  items?: Schema
  additionalProperties?: unknown
}

interface Schemas {
  querystring?: Schema
  body?: Schema
}

/** The options with which a caller may mean to remove only certain events, or none. */
export const selectingOptions = ['dryRun', 'match', 'type', 'types', 'tag', 'tags']

/** The options of other routes with which a caller may mean to remove less. */
const narrowingOptions = [
  ...selectingOptions,
  ...['before', 'ageMs', 'bytes', 'count', 'keepTags', 'expect', 'lastId', 'ifUnused'],
  ...['from', 'to', 'since', 'until', 'limit', 'sequence', 'after'],
]

/** The configuration of a route that removes events. */
export function removal(remedy: string, names = narrowingOptions): FastifyContextConfig {
  return { neverIgnores: { names, remedy } }
}

/** The configuration of a route that deletes a topic. Other systems have the condition `if-empty`. */
export function deletion(remedy: string): FastifyContextConfig {
  const guesses = {
    lastId: /^(if|onlyif|expect(ed)?)?last(event)?(id|seq(uence)?)?$/,
    ifUnused: /^(if|only|onlyif)?unused$|^(only)?ifempty$/,
  }
  return { neverIgnores: { names: narrowingOptions, remedy, guesses } }
}

/** The headers of an append to one topic, with the options that they stand for. */
const optionsOfHeaders = Object.entries({
  'Goethe-Expect': 'expect',
  'Goethe-Time': 'time',
  'Goethe-Producer-Id': 'producerId',
  'Goethe-Producer-Sequence': 'producerSequence',
}).map(([title, name]) => ({ title, header: title.toLowerCase(), name }))

type Check = (request: FastifyRequest) => void

export function checkOptionPlaces(app: FastifyInstance): void {
  app.addHook('onRoute', (route) => {
    if (route.method === 'HEAD') return
    const schemas = (route.schema ?? {}) as Schemas
    const config = route.config ?? {}
    const checks =
      route.method === 'GET'
        ? [schemas.querystring && checkNoBody]
        : [headerCheck(schemas, config), fieldCheck(schemas, config)]
    // They run before the validation, which fills in defaults.
    for (const check of checks) {
      if (check === undefined) continue
      route.preValidation = [
        ...[route.preValidation ?? []].flat(),
        (request, _reply, done) => {
          check(request)
          done()
        },
      ]
    }
  })
}

/** The server never reads the body of a GET. Some libraries always send `{}` or `null`. */
function checkNoBody({ headers }: FastifyRequest): void {
  if (Number(headers['content-length']) > 'null\n'.length)
    throw refusal('the body of a GET', 'Pass its options in the query')
}

/** A client may send the same headers with all its requests, so only routes that append or remove events check them. */
function headerCheck(
  { querystring }: Schemas,
  { takesEvents, neverIgnores }: FastifyContextConfig,
): Check | undefined {
  const options = optionsOfHeaders.filter(
    ({ name }) => takesEvents === true || (neverIgnores !== undefined && name === 'expect'),
  )
  if (options.length === 0) return undefined
  const readsHeaders = optionsOf(querystring).includes('expect')
  return ({ headers, query, body }) => {
    for (const { title, header, name } of options) {
      const value = headers[header]
      if (value === undefined) continue
      if (!readsHeaders && !has(body, name, value))
        throw refusal(
          `the header ${title}`,
          `Only POST /v1/topics/{topic}/events reads it. POST /v1/append-all takes '${name}' in its entries`,
        )
      if (readsHeaders && name in fieldsOf(query) && !has(query, name, value))
        throw refusal(`the header ${title}`, `The query has another '${name}': remove one of them`)
    }
  }
}

/**
 * Returns the check for options in the query that belong in the body, or the reverse. Undefined if the schemas suffice.
 */
function fieldCheck(
  { querystring, body }: Schemas,
  { takesEvents, neverIgnores }: FastifyContextConfig,
): Check | undefined {
  // Any field is valid in a body that is a payload.
  if (querystring !== undefined && takesEvents === true) return undefined
  const hasBoth = querystring !== undefined && body !== undefined
  if (hasBoth && querystring.additionalProperties === false) return undefined
  // The schema of a body rejects what belongs in the query, so only the query of such a route needs a check.
  const ofQuery = hasBoth ? optionsOf(querystring) : []
  const names = new Set([...optionsOf(body ?? querystring), ...(neverIgnores?.names ?? [])])
  for (const name of ofQuery) names.delete(name)
  if (names.size === 0) return undefined
  const takesQuery = querystring !== undefined && !hasBoth
  const optionOf = spellingsOf(neverIgnores?.names ?? [], neverIgnores?.guesses)

  return (request) => {
    const ignored = {
      ...(!takesQuery && (request.query as Fields)),
      ...(!body && withoutDescription(fieldsOf(request.body))),
    }
    const used = takesQuery ? request.query : body && request.body
    const found = Object.entries(ignored).flatMap(([given, value]) => {
      const name = optionOf(given)
      return names.has(name) && !has(used, name, value) && !asksNothing(name, value) ? [given] : []
    })
    if (found.length === 0) return
    throw found.some((given) => neverIgnores?.names.includes(optionOf(given)))
      ? refusal(listOf(found), neverIgnores!.remedy)
      : refusal(listOf(found), `Pass ${listOf(found)} only in the ${takesQuery ? 'query' : 'body'}`)
  }
}

function refusal(ignored: string, remedy: string): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `This route would ignore ${ignored}, so the server has changed nothing. ${remedy}`,
  )
}

/**
 * Returns a function that corrects other spellings of these options, such as `last_id` or `dryrun`. It leaves out options
 * of one word, because a gateway may well add a `Type` or a `From`.
 */
function spellingsOf(names: readonly string[], guesses: Guesses = {}): (given: string) => string {
  const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[^a-z]/g, '')
  const options = new Map(
    names.filter((name) => /[A-Z]/.test(name)).map((name) => [lettersOf(name), name]),
  )
  return (given) => {
    const letters = lettersOf(given)
    const guessed = Object.keys(guesses).find((name) => guesses[name]!.test(letters))
    return options.get(letters) ?? guessed ?? given
  }
}

/** An append to several topics has most of its options in its entries, and a series has them in its appends. */
function optionsOf({ properties = {} }: Schema = {}): string[] {
  const inner = (properties['appends'] ?? properties['entries'])?.items
  return [...Object.keys(properties), ...(inner ? optionsOf(inner) : [])]
}

/** True if the part that the route reads says the same, so that nothing is lost. Lists and objects are not compared. */
function has(part: unknown, name: string, value: unknown, lists = ['appends', 'entries']): boolean {
  const fields = Object(part) as Fields
  const present = fields[name]
  if (name === 'dryRun' || name === 'ifUnused') return present === true
  if (present !== undefined)
    return (
      typeof present === 'object' ||
      typeof value === 'object' ||
      `${present as string}` === String(value)
    )
  const [list, ...deeper] = lists
  const inner = list && fields[list]
  if (Array.isArray(inner)) return inner.every((one) => has(one, name, value, deeper))
  return deeper.length > 0 && has(part, name, value, deeper)
}

/** True for a value that means the same as no option, so that ignoring it does no harm. */
function asksNothing(name: string, value: unknown): boolean {
  const isFlag = name === 'dryRun' || name === 'ifUnused'
  return value === null || (isFlag && /^"?(false|0)"?$/i.test(JSON.stringify(value)))
}

/** Some REST clients send a resource back when they delete it. The `count`, `bytes` and `last` of a topic are no options. */
function withoutDescription(fields: Fields): Fields {
  return 'createdAt' in fields ? { ...fields, count: null, bytes: null, last: null } : fields
}

function fieldsOf(body: unknown): Fields {
  try {
    // Without a content type, `fetch` sends JSON as plain text.
    const value: unknown =
      typeof body === 'string' || Buffer.isBuffer(body) ? JSON.parse(body.toString()) : body
    return typeof value === 'object' && value !== null ? (value as Fields) : {}
  } catch {
    return {}
  }
}

function listOf(names: string[]): string {
  return names.map((name) => `'${name}'`).join(', ')
}
