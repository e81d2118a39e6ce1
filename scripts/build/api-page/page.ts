// Manages the reference of the plain log, which is generated from the comments in the source and committed.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../../support/run.ts'
import { markdownOf } from './markdown.ts'
import { sources } from './outline.ts'

const page = 'docs/reference/log-api.md'

export async function writeApiPage() {
  writeFileSync(join(root, page), await currentText())
  return page
}

/** Throws if the committed page differs from the source. */
export async function checkApiPage() {
  const committed = readFileSync(join(root, page), 'utf8').replaceAll('\r\n', '\n')
  if (committed !== (await currentText()))
    throw new Error(`${page} does not match the source; npm run generate corrects it`)
}

async function currentText() {
  // Imported late, because a fresh clone loads this module before it has installed TypeScript.
  const { declarationsIn } = await import('./declarations.ts')
  return markdownOf(sources.flatMap((path) => declarationsIn(join(root, path))))
}
