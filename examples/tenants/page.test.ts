import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { blocks, shown } from '../snippets/code-blocks.js'

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')

test('the page shows the code of the example', () => {
  expect(blocks(read('../../docs/4-deploy/tenants.md'), ['js'])).toEqual([
    shown(read('tenant-logs.mjs')).replaceAll(/^ +/gm, ''),
    shown(read('relay.mjs')),
  ])
})
