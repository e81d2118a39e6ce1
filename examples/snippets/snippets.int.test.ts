import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../packages/postgres/tests-support/postgres-server.js'
import { blocks, shown } from './code-blocks.js'
import { assertSnippetRuns, needsPostgres } from './run-snippet.js'

const here = fileURLToPath(new URL('.', import.meta.url))
// `npm run smoke` names a project that has installed the packed package, with a copy of the snippets.
const programs = process.env.GOETHE_TEST_PROJECT ?? here
const files = readdirSync(here).filter((name) => name.endsWith('.mjs'))
const wholeFiles = ['tutorial', 'testing'].flatMap((folder) =>
  readdirSync(join(here, folder)).map((name) => `${folder}/${name}`),
)
const pages = [
  'README.md',
  'docs/1-start/tutorial.md',
  'docs/2-build/commands.md',
  'docs/2-build/consumers.md',
  'docs/2-build/jobs.md',
  'docs/2-build/sagas.md',
  'docs/2-build/workflows.md',
  'docs/5-operate/workflows.md',
  'docs/2-build/read-models.md',
  'docs/4-deploy/second-release.md',
  'docs/2-build/schemas.md',
  'docs/2-build/testing.md',
  'docs/2-build/modelling.md',
  'docs/1-start/alternatives.md',
  'docs/1-start/faq.md',
  'docs/1-start/from-bullmq.md',
  'docs/4-deploy/server.md',
  'docs/5-operate/backup.md',
  'docs/2-build/events.md',
  'docs/2-build/retention.md',
  'docs/2-build/cursors.md',
  'docs/2-build/opening.md',
  'docs/2-build/erasure.md',
  'docs/2-build/idempotency.md',
  'docs/3-connect/integrations.md',
  'docs/2-build/projections.md',
  'docs/2-build/schedule.md',
  'docs/4-deploy/sharing.md',
  'docs/1-start/postgres.md',
  'docs/4-deploy/moving.md',
  'docs/4-deploy/bucket.md',
  'docs/5-operate/performance.md',
].map((path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8'))

describe.each(files)('%s', (name) => {
  const source = readFileSync(join(here, name), 'utf8')

  test.skipIf(needsPostgres(name) && !hasPostgres)('it runs and prints what its comments say', () =>
    assertSnippetRuns(join(programs, name)),
  )

  test('a page shows its code unchanged', () => {
    expect(pages.flatMap(snippetsIn)).toContain(shown(source))
  })
})

test.each(wholeFiles)('a page shows %s unchanged', (name) => {
  expect(pages.flatMap(snippetsIn)).toContain(readFileSync(join(here, name), 'utf8'))
})

test('all code in these pages is a snippet that runs', () => {
  const all = [...files, ...wholeFiles].map((name) => shown(readFileSync(join(here, name), 'utf8')))
  for (const block of pages.flatMap(snippetsIn)) expect(all).toContain(block)
})

function snippetsIn(page: string): string[] {
  return blocks(page, ['js', 'ts'])
}
