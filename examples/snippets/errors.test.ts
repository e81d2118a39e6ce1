import { readFileSync } from 'node:fs'
import { errorCodes } from '@goethe/core/internal/basics'
import { describe, expect, test } from 'vitest'

const page = readFileSync(new URL('../../docs/reference/errors.md', import.meta.url), 'utf8')
const [, ...sections] = page.split(/^### /m)
const described = new Map(
  sections.map((section) => {
    const [code = '', ...text] = section.split('\n')
    return [code, text.join(' ')]
  }),
)

describe('docs/reference/errors.md', () => {
  test('it describes all codes and no others, in the order of the source', () => {
    expect([...described.keys()]).toEqual(Object.keys(errorCodes))
  })

  test.each(Object.entries(errorCodes))(
    'the description of %s contains its meaning',
    (code, meaning) => {
      expect(described.get(code)).toContain(meaning)
    },
  )

  test('it names no code that does not exist', () => {
    const named = new Set(page.match(/GOETHE_[A-Z_]+/g))
    expect([...named].sort()).toEqual(Object.keys(errorCodes).sort())
  })
})
