import { readFileSync, readdirSync } from 'node:fs'
import { expect, test } from 'vitest'

const docs = new URL('../../docs/', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, docs), 'utf8')

/** The pages that messages and help texts of releases 0.1 to 0.5 name, and what they promise there. */
const namedByReleases = {
  'durable-streams.md': '/v1/stream/',
  'moving.md': 'goethe restore',
  'postgres.md': '## Rights',
  'upgrading.md': '## Features',
  'values.md': '## Durations',
}

test.each(Object.entries(namedByReleases))('docs/%s still leads to its text', (page, text) => {
  // The last link is that of the section, if a message names one.
  const [, target = ''] = [...read(page).matchAll(/\]\(([^)#]+)/g)].at(-1) ?? []
  expect(read(target)).toContain(text)
})

test('docs/postgres.md has the heading that `goethe doctor` of 0.5 names', () => {
  expect(read('postgres.md')).toContain('## Rights')
})

test('all other pages are in folders', () => {
  const pages = readdirSync(docs).filter((name) => name.endsWith('.md'))
  expect(pages.sort()).toEqual(['README.md', ...Object.keys(namedByReleases)])
})

test('the index links to every page', () => {
  const pages = readdirSync(docs, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.includes('/') && path.endsWith('.md'))
  const index = read('README.md')
  expect(pages.filter((page) => !index.includes(`](${page})`))).toEqual([])
})
