/**
 * Notices options that stand in the query instead of the body, or the other way round. Most parts of a request that have a
 * schema reject unknown fields. The other parts must keep ignoring them, because gateways add their own.
 */
import { GoetheError } from '@goethe/core'
import { warningText } from '@goethe/core/internal'
import type { FastifyContextConfig, FastifyInstance, FastifyRequest } from 'fastify'
import { warnBeforeHandler } from './answer-warning.js'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The route rejects these options instead of ignoring them, because nobody could undo the result. */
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

export function checkOptionPlaces(app: FastifyInstance): void {
  app.addHook('onRoute', (route) => {
    const { querystring, body } = (route.schema ?? {}) as { querystring?: Schema; body?: Schema }
    const { neverIgnores, takesEvents } = route.config ?? {}
    // Any field is valid in a body that is a payload.
    if (querystring !== undefined && takesEvents === true) return
    const hasBoth = querystring !== undefined && body !== undefined
    if (hasBoth && querystring.additionalProperties === false) return
    // The schema of a body rejects what belongs in the query, so only the query of such a route needs a check.
    const ofQuery = hasBoth ? optionsOf(querystring) : []
    const names = new Set([...optionsOf(body ?? querystring), ...(neverIgnores?.names ?? [])])
    for (const name of ofQuery) names.delete(name)
    if (names.size === 0 || route.method === 'HEAD') return
    const takesQuery = querystring !== undefined && !hasBoth
    const [right, wrong] = takesQuery ? ['query', 'body'] : ['body', 'query']

    const optionOf = spellingsOf(neverIgnores?.names ?? [], neverIgnores?.guesses)

    const check = (request: FastifyRequest): string | undefined => {
      if (request.method === 'GET') return unreadBodyWarning(request)
      const ignored = {
        ...(!takesQuery && (request.query as Fields)),
        ...(!body && withoutDescription(fieldsOf(request.body))),
      }
      const used = takesQuery ? request.query : body && request.body
      const found = Object.keys(ignored).filter((given) => {
        const name = optionOf(given)
        return names.has(name) && !has(used, name) && !asksNothing(name, ignored[given])
      })
      if (found.length === 0) return undefined
      const rejected = found.filter((name) => neverIgnores?.names.includes(optionOf(name)))
      if (rejected.length === 0)
        return `The server has ignored ${listOf(found)} in the ${wrong}. Pass ${hasBoth ? listOf(found) : 'the options of this route'} in the ${right}`
      throw new GoetheError(
        'GOETHE_INVALID_ARGUMENT',
        `This route would ignore ${listOf(rejected)}, so the server has changed nothing. ${neverIgnores!.remedy}`,
      )
    }

    // This runs before the validation, which fills in defaults.
    route.preValidation = [
      ...[route.preValidation ?? []].flat(),
      (request, reply, done) => {
        const message = check(request)
        if (message !== undefined)
          warnBeforeHandler(reply, warningText('GOETHE_OPTION_IGNORED', message))
        done()
      },
    ]
  })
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

/** An append to several topics has most of its options in its entries. */
function optionsOf({ properties = {} }: Schema = {}): string[] {
  return Object.keys({ ...properties, ...properties['entries']?.items?.properties })
}

function has(part: unknown, name: string): boolean {
  const fields = fieldsOf(part)
  if (name === 'dryRun' || name === 'ifUnused') return fields[name] === true
  const { entries } = fields
  return (
    name in fields || (Array.isArray(entries) && entries.some((entry) => name in Object(entry)))
  )
}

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

/** The server never reads the body of a GET. Some libraries always send `{}` or `null`. */
function unreadBodyWarning({ headers }: FastifyRequest): string | undefined {
  return Number(headers['content-length']) > 'null\n'.length
    ? 'The server ignores the body of a GET. Pass the options of this route in the query'
    : undefined
}

function listOf(names: string[]): string {
  return names.map((name) => `'${name}'`).join(', ')
}
