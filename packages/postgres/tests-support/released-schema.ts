/** The SQL with which release 0.5 created its schema, which has version 1. */
import { readFileSync } from 'node:fs'

const kept = new URL('../fixtures/schema-1.sql', import.meta.url)

export function firstSchemaSql(schema: string): string {
  return readFileSync(kept, 'utf8').replaceAll('"goethe"', `"${schema}"`)
}
