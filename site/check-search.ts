// Tests the ranking of the built site's search. The build of the site runs this file, because only it installs VitePress.
//
// search-questions.json has questions as readers type them, each with the sections of docs that answer it. If a question
// fails, add the reader's words to .vitepress/keywords.json, or use them in the section.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { runInThisContext } from 'node:vm'
import { search } from './.vitepress/search.ts'

/** A reader sees about this many results without scrolling. */
const visibleResults = 3

const questions: Record<string, string[]> = JSON.parse(
  readFileSync(new URL('search-questions.json', import.meta.url), 'utf8'),
)
const index = await loadIndex()

for (const [question, answers] of Object.entries(questions)) {
  void test(question, () => {
    const found = index.search(question).slice(0, visibleResults).map(sectionOf)
    assert.ok(
      answers.some((answer) => found.includes(answer)),
      `The search shows ${found.join(', ')}, but not ${answers.join(' or ')}`,
    )
  })
}

/** Loads the index that the build has written, with the library and the options that the search box uses. */
async function loadIndex(): Promise<{ search(question: string): { id: string }[] }> {
  const chunks = new URL('dist/assets/chunks/', import.meta.url)
  const name = readdirSync(chunks).find((file) => file.startsWith('@localSearchIndexroot.'))
  assert.ok(name, 'The built site has no search index')
  const { default: json } = await import(new URL(name, chunks).href)
  const MiniSearch = createRequire(import.meta.resolve('vitepress'))('minisearch')
  const { options, searchOptions } = search.options.miniSearch
  return MiniSearch.loadJSON(json, {
    searchOptions: asInBrowser(searchOptions),
    ...asInBrowser(options),
  })
}

/** The browser gets the functions among the options as text, so they lose their outer names. */
function asInBrowser(options: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(options).map(([name, value]) => [
      name,
      typeof value === 'function' ? runInThisContext(`(${value.toString()})`) : value,
    ]),
  )
}

/** Turns the address of a result into its page and anchor, such as `2-build/jobs.md#caveats`. */
function sectionOf({ id }: { id: string }): string {
  return id.replace(/^.*\/docs\//, '').replace('.html#', '.md#')
}
