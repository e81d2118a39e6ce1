import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { blocks, shown } from '../snippets/code-blocks.js'

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')

/** The regions are inside functions, and the page shows them without that indentation. */
function shownOf(file: string): string {
  const code = shown(read(file))
  return code.replaceAll(new RegExp(`^${/^ */.exec(code)![0]}`, 'gm'), '')
}

test('the page shows the code of the example', () => {
  const [replay, ...others] = blocks(read('../../docs/2-build/outbox.md'), ['js']).reverse()
  expect(others.reverse()).toEqual(
    ['shop.mjs', 'sender.mjs', 'post.mjs', 'requests.mjs'].map(shownOf),
  )
  expect(read('requests.mjs')).toContain(replay)
})
