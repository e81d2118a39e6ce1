import { describeValue } from '@goethe/core/internal/arguments'
import { ArgumentError } from '@goethe/core/internal/basics'

/** The name goes into the bodies of functions, so it may have no character that ends a quotation. */
const pattern = /^(?!pg_)[\w-]{1,63}$/

/** Returns the name, or the default. Throws ArgumentError for a name that a log cannot have. */
export function checkSchemaName(name: unknown = 'goethe'): string {
  if (typeof name === 'string' && pattern.test(name)) return name
  throw new ArgumentError(
    "'schema' must have 1 to 63 ASCII letters, digits, '_' or '-', and must not begin with 'pg_'; " +
      `got ${describeValue(name)}`,
  )
}

/** All SQL of this package calls its schema `goethe`. This puts the real name there. */
export function inSchema(sql: string, schema: string): string {
  return sql.replaceAll(/\bgoethe\./g, `"${schema}".`)
}
