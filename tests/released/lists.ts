import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Promises, broken } from './promises.js'

/** Returns what the present interface breaks in the list that the last release has recorded under this name. */
export function brokenIn(name: string, present: Promises): string[] {
  const lines = [...new Set(present)].sort().map((line) => `${line}\n`)
  return broken(recorded(name, lines.join('')).trimEnd().split('\n'), present)
}

/** Returns a file of the last release. In `npm run keep-released`, the present text replaces it first. */
export function recorded(name: string, present: string): string {
  const file = join(import.meta.dirname, 'recorded', name)
  if (process.env['GOETHE_TEST_KEEP_RELEASED']) writeFileSync(file, present)
  return readFileSync(file, 'utf8')
}
