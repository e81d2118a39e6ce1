import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { releasesFolder } from '../../scripts/support/releases.mjs'
import { type Promises, additionsTo, broken } from './promises.js'

/**
 * Returns what the present interface breaks in the list with this name. If `npm run keep-released` has
 * named a folder in GOETHE_TEST_KEEP_RELEASED, first writes there what `promised` adds to the list.
 */
export function brokenIn(name: string, present: Promises, promised: Promises = present): string[] {
  const list = readFileSync(join(releasesFolder, name), 'utf8').trimEnd().split('\n')
  const folder = process.env['GOETHE_TEST_KEEP_RELEASED']
  if (folder) {
    const lines = additionsTo(list, promised).map((line) => `${line}\n`)
    writeFileSync(join(folder, name), lines.join(''))
  }
  return broken(list, present)
}
