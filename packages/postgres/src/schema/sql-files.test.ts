import { readFileSync, readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

const folder = new URL('../../sql/', import.meta.url)

/** A released step never changes, so these keep their longer lines. */
const releasedSteps = /^steps\/[1-6]\//

const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.sql') && !releasedSteps.test(path))
  .map((path) => ({ path, text: readFileSync(new URL(path, folder), 'utf8') }))

describe('each SQL file', () => {
  test('keeps its lines within 100 columns', () => {
    const long = files.flatMap(({ path, text }) =>
      text.split(/\r?\n/).flatMap((line, at) => (line.length > 100 ? `${path}:${at + 1}` : [])),
    )
    expect(long).toEqual([])
  })

  test('begins with a comment', () => {
    expect(files.filter(({ text }) => !text.startsWith('-- ')).map(({ path }) => path)).toEqual([])
  })
})
