import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

function codesIn(path: string, pattern: RegExp): string[] {
  const text = readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
  return [...text.match(pattern)!].sort()
}

test('docs/reference/warnings.md has one row with a remedy for each code, and no other', () => {
  const rows = codesIn('docs/reference/warnings.md', /(?<=^\| `)GOETHE_\w+(?=` \| .+ \| .+ \|$)/gm)
  expect(rows).toEqual(
    codesIn('packages/core/src/contract/warnings/warning-codes.ts', /GOETHE_\w+/g),
  )
})
