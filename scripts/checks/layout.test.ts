import { readFileSync, readdirSync } from 'node:fs'
import { expect, test } from 'vitest'

const docs = new URL('../../docs/', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, docs), 'utf8')

test('all pages but the index are in folders', () => {
  const pages = readdirSync(docs).filter((name) => name.endsWith('.md'))
  expect(pages).toEqual(['README.md'])
})

test('the index links to every page', () => {
  const pages = readdirSync(docs, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.includes('/') && path.endsWith('.md'))
  const index = read('README.md')
  expect(pages.filter((page) => !index.includes(`](${page})`))).toEqual([])
})
