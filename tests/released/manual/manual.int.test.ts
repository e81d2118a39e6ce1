// The promise to programs: what the manual of the last release shows still compiles and runs with today's built package.
// If users gain by a break, add its step to ../upgrade-steps.ts.
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import ts from 'typescript'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { entries } from '../../../bundle/entries.mjs'
import { assertSnippetRuns, needsPostgres } from '../../../examples/snippets/run-snippet.js'
import { hasPostgres } from '../../../packages/postgres/tests-support/postgres-server.js'
import { hasLastRelease } from '../../../scripts/programs/released-engine.mjs'
import { root, runTool } from '../../../scripts/support/run.mjs'
import { upgradeSteps, withoutSteps } from '../upgrade-steps.js'
import { missingNames, publicNames, shownWords } from './public-names.js'
import { applyEdits, releasedPaths, unpackLastRelease } from './released-files.js'

/** An example's file that imports one of these is a test of the repository, and no user's program. */
const importsInternals = /from '(@goethe\/|(\.\.\/)+(scripts|tests)\/)/

/** Only their own tests install what these examples import. */
const needsOtherPackages = /^examples\/postgres\/(orms|prisma|prisma-8)\//

describe.skipIf(!hasLastRelease())('the manual of the last release', () => {
  let folder: string
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8')
  const programs = (pattern: RegExp): string[] =>
    releasedPaths(pattern).filter(
      (path) => !needsOtherPackages.test(path) && !importsInternals.test(read(path)),
    )

  beforeAll(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'goethe-last-release-')))
    unpackLastRelease(folder)
    applyEdits(
      folder,
      upgradeSteps.flatMap(({ edits = [] }) => edits),
    )
  })
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  test('its names are still exported, with their members, options and values', () => {
    const { config } = ts.parseConfigFileTextToJson('', read('tsconfig.base.json'))
    const sources = Object.entries<[string]>(config.compilerOptions.paths).map(([name, [path]]) => [
      name,
      [join(folder, path)],
    ])
    const declarations = Object.keys(entries).map((name) => [
      name === 'index' ? 'goethe' : `goethe/${name}`,
      [join(root, `bundle/dist/${name}.d.ts`)],
    ])
    const released = publicNames(Object.fromEntries(sources))
    const present = publicNames(Object.fromEntries(declarations))
    const pages = releasedPaths(/^(README|docs\/(?!internals).*|examples\/.*)\.md$/)
    expect(released.get('goethe EventLog')).toContain('append')
    const missing = missingNames(released, present, shownWords(pages.map(read)))
    expect(withoutSteps(missing)).toEqual([])
  })

  test('its examples compile', async () => {
    const files = programs(/^examples\/(?!.*(\.test\.ts$|tests-support)).*\.(ts|mjs)$/)
    expect(files).toContain('examples/ledger/main.ts')
    const compilerOptions = {
      // Without the paths to the release's sources, the compiler finds the declarations of the built package.
      paths: {},
      lib: ['ES2023', 'ESNext.Disposable', 'DOM', 'DOM.Iterable'],
      types: ['node'],
      allowJs: true,
      checkJs: true,
    }
    const project = { extends: './tsconfig.base.json', compilerOptions, files }
    writeFileSync(join(folder, 'examples.json'), JSON.stringify(project))
    const compiled = runTool('typescript-7/bin/tsc', ['-p', 'examples.json', '--checkers', '1'], {
      cwd: folder,
    })
    await expect(compiled).resolves.toBe('')
  })

  test("its examples' own unit tests pass", async () => {
    const files = programs(/^examples\/.*(?<!\.int|\.e2e)\.test\.ts$/)
    expect(files).toContain('examples/ledger/ledger.test.ts')
    const options = ['--no-isolate', '--maxWorkers=1', '--testTimeout=180000', '--no-cache']
    const ran = runTool('vitest/vitest.mjs', ['run', ...files, ...options], { cwd: folder })
    await expect(ran).resolves.toContain(`${files.length} passed`)
  })

  for (const path of hasLastRelease() ? releasedPaths(/^examples\/snippets\/[^/]+\.mjs$/) : []) {
    test.skipIf(needsPostgres(path) && !hasPostgres)(
      `${basename(path)} prints what its comments say`,
      () => assertSnippetRuns(join(folder, path)),
    )
  }
})
