import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { filesIn } from '../../scripts/support/unless-done.ts'
import { blocks, shown } from '../snippets/code-blocks.js'

const page = readFileSync(new URL('../../docs/3-connect/recipes.md', import.meta.url), 'utf8')
const sources = filesIn(import.meta.dirname)
  .filter((path) => !path.endsWith('.test.ts'))
  .map((path) => shown(readFileSync(path, 'utf8')))

test.each(blocks(page, ['js', 'ts', 'sql', 'html']))('a file contains %j', (block) => {
  expect(sources).toContain(block)
})
