import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { tables } from './tables.js'

const pages = ['settings', 'metrics', 'routes', 'errors'].map(
  (name) => new URL(`../../docs/reference/${name}.md`, import.meta.url),
)
const expected = await tables()

// This command updates the tables: UPDATE=tables npx vitest run examples/snippets/tables
if (process.env['UPDATE'] === 'tables') {
  for (const page of pages) {
    const text = readFileSync(page, 'utf8')
    writeFileSync(
      page,
      text.replaceAll(
        /(<!-- (\w+):begin -->\n\n).*?(\n\n<!-- \2:end -->)/gs,
        (...found: string[]) => {
          const [, before = '', name = '', after = ''] = found
          return before + (expected[name] ?? '') + after
        },
      ),
    )
  }
}

describe('the pages of docs/reference', () => {
  const text = pages.map((page) => readFileSync(page, 'utf8')).join('\n')
  const shown = new Map(
    [...text.matchAll(/<!-- (\w+):begin -->\n\n(.*?)\n\n<!-- \1:end -->/gs)].map(
      ([, name = '', table = '']) => [name, table],
    ),
  )

  test.each(Object.entries(expected))('the table of %s is up to date', (name, table) => {
    expect(shown.get(name)).toBe(table)
  })

  test('they have no other generated tables', () => {
    expect([...shown.keys()].sort()).toEqual(Object.keys(expected).sort())
  })
})
