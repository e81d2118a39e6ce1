/** The SQL with which earlier releases have created their schemas. It needs no history of the repository. */
import { readFileSync } from 'node:fs'

/** Version 1, which release 0.5 creates. */
export function firstSchemaSql(schema: string): string {
  return sqlIn('../fixtures/schema-1.sql').replaceAll('"goethe"', `"${schema}"`)
}

/** The schema of the last release, on which the present code runs too. */
export function releasedSchemaSql(schema: string): string {
  return sqlIn('../../../tests/released/recorded/postgres-schema.sql')
    .replaceAll('"goethe"', `"${schema}"`)
    .replaceAll(/(?<='|'goethe schema )goethe(?=')/g, schema)
}

function sqlIn(path: string): string {
  return readFileSync(new URL(path, import.meta.url), 'utf8')
}
