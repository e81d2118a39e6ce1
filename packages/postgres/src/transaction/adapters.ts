/** Runs a statement in the application's transaction, through the public API of whichever library has begun it. */
import { ArgumentError } from '@goethe/core/internal/basics'

/**
 * An open transaction in the log's database: a client of `pg` after BEGIN, or the transaction of Kysely, Knex or
 * Prisma. For another library, pass a function that runs a tagged template, or an object with `query`. Both must
 * resolve to the rows, or to an object with `rows`.
 *
 * @example
 * log.within((...query) => transaction.execute(sql(...query))) // Drizzle
 */
export type PostgresTransaction =
  | ((strings: TemplateStringsArray, ...values: any[]) => PromiseLike<unknown>)
  | { query(text: string, values: any[]): PromiseLike<unknown> }
  | { executeQuery(query: any): PromiseLike<unknown> }
  | { raw(text: string, values: any[]): unknown }
  | { $queryRawUnsafe(text: string, ...values: any[]): PromiseLike<unknown> }

/** The text has `$1`, `$2` and so on once each, in that order. Resolves to the JSON in the only row's `answer`, parsed. */
export type Ask = (text: string, values: unknown[]) => Promise<unknown>

type Row = { readonly answer?: unknown }

type Run = (text: string, values: unknown[]) => unknown

const parameter = /\$\d/g

/** Throws ArgumentError for a value of no known shape. Only the database can tell whether a transaction is open. */
export function askIn(transaction: PostgresTransaction): Ask {
  const run = runnerOf(transaction)
  return async (text, values) => {
    const result = (await run(text, values)) as Row[] | { rows?: Row[] } | undefined
    const answer = (Array.isArray(result) ? result : result?.rows)?.[0]?.answer
    if (typeof answer === 'string') return JSON.parse(answer)
    // A plugin of the library may have parsed the text, as Kysely's ParseJSONResultsPlugin does.
    if (answer !== undefined) return answer
    throw new ArgumentError(
      "The adapter of within() must run the statement, and resolve to its rows or to an object with 'rows'",
    )
  }
}

function runnerOf(given: PostgresTransaction): Run {
  if (has(given, '$queryRawUnsafe')) return (text, values) => given.$queryRawUnsafe(text, ...values)
  if (has(given, 'executeQuery')) {
    return (sql, parameters) => {
      // This is what Kysely's `CompiledQuery.raw` returns.
      const query = { kind: 'RawNode', sqlFragments: [sql], parameters: [] }
      return given.executeQuery({ sql, parameters, query, queryId: { queryId: 'goethe' } })
    }
  }
  // The transaction of Knex is a function too.
  if (has(given, 'raw')) return (text, values) => given.raw(text.replace(parameter, '?'), values)
  if (has(given, 'query')) return (text, values) => given.query(text, values)
  if (typeof given === 'function') {
    return (text, values) => {
      const strings = text.split(parameter)
      return given(Object.assign(strings, { raw: [...strings] }), ...values)
    }
  }
  // The message does not show the value, which may be an address with a password.
  throw new ArgumentError(
    "within() needs a client of 'pg', or a transaction of Kysely, Knex or Prisma. " +
      'For Drizzle, pass (...query) => transaction.execute(sql(...query))',
  )
}

function has<Name extends string>(
  value: PostgresTransaction,
  method: Name,
): value is Extract<PostgresTransaction, Record<Name, unknown>> {
  return typeof (value as Record<string, unknown> | undefined)?.[method] === 'function'
}
