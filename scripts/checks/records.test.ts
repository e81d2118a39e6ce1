/** Keeps the list of stored records complete: a new kind of record must appear there. */
import { readFileSync, readdirSync } from 'node:fs'
import { expect, test } from 'vitest'

const root = new URL('../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8')
const records = read('packages/core/src/level/store/README.md')
const jobs = read('packages/core/src/level/plugins/README.md')

function sourcesIn(folder: string): string[] {
  return readdirSync(new URL(`packages/${folder}`, root), { recursive: true, encoding: 'utf8' })
    .map((name) => `packages/${folder}/${name.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.ts') && !/\.test\.ts$|\/simulation\//.test(path))
}

function namesIn(text: string, pattern: RegExp): string[] {
  return Array.from(text.matchAll(pattern), ([, name]) => name!)
}

test('the page has each sublevel, and each kind of key in meta', () => {
  const keyspace = read('packages/core/src/level/store/keyspace.ts')
  const sublevels = namesIn(/keyspaceNames = \[[^\]]*/.exec(keyspace)![0], /'(\w+)'/g)
  const writers = sourcesIn('core/src')
    .map(read)
    .filter((text) => /meta\.(key|prefix|rangeOf)\b/.test(text))
    .join('\n')
  const kinds = [
    /meta\.(?:key|rangeOf)\(\s*[`']([a-z-]+)/g,
    /put\(\s*store,\s*'(\w+)'/g,
    /'([a-z-]+):'/g,
  ]
  const stored = [...sublevels, ...kinds.flatMap((pattern) => namesIn(writers, pattern))]
  expect(stored).toEqual(expect.arrayContaining(['events', 'waiting', 'repack', 'time']))
  const listed = namesIn(namesIn(records, /^\| ([^|]*)/gm).join(), /`(\w+)`/g)
  expect(stored.filter((name) => name !== 'meta' && !listed.includes(name))).toEqual([])
})

test('each row is filled, and each limit that it names exists', () => {
  const page = records + jobs
  expect(page).not.toMatch(/\|[ ]*\|/)
  const source = [
    'packages/core/src/contract/limits.ts',
    ...sourcesIn('core/src').filter((path) => path.endsWith('/tuning.ts')),
  ]
    .map(read)
    .join('')
  const limits = namesIn(source, /export const (\w+)/g)
  const named = namesIn(page, /`(\w+(?:Max|Ms|Blocks|Per[A-Z]\w+))`/g)
  expect(named.filter((name) => !limits.includes(name))).toEqual([])
})
