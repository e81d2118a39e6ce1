// The promise to programs: what the manual of the last release shows still compiles with today's built package.
// If users gain by a break, add its step to ../upgrade-steps.ts.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { describe, expect, test } from 'vitest'
import { entries } from '../../../bundle/entries.mjs'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { root, runTool } from '../../../scripts/support/run.ts'
import { withoutSteps } from '../upgrade-steps.js'
import { useLastManual } from './last-manual.js'
import { missingNames, publicNames, shownWords } from './public-names.js'
import { releasedPaths } from './released-files.js'

describe.skipIf(!hasLastRelease())('the manual of the last release', () => {
  const manual = useLastManual()

  test('its names are still exported, with their members, options and values', () => {
    const { config } = ts.parseConfigFileTextToJson('', manual.read('tsconfig.base.json'))
    const sources = Object.entries<[string]>(config.compilerOptions.paths).map(([name, [path]]) => [
      name,
      [join(manual.folder, path)],
    ])
    const declarations = Object.keys(entries).map((name) => [
      name === 'index' ? 'goethe' : `goethe/${name}`,
      [join(root, `bundle/dist/${name}.d.ts`)],
    ])
    const released = publicNames(Object.fromEntries(sources))
    const present = publicNames(Object.fromEntries(declarations))
    const pages = releasedPaths(/^(README|docs\/(?!internals).*|examples\/.*)\.md$/)
    expect(released.get('goethe EventLog')).toContain('append')
    const missing = missingNames(
      released,
      present,
      shownWords(pages.map((page) => manual.read(page))),
    )
    expect(withoutSteps(missing)).toEqual([])
  })

  test('its examples compile', async () => {
    const files = manual.programs(/^examples\/(?!.*(\.test\.ts$|tests-support)).*\.(ts|mjs)$/)
    expect(files).toContain('examples/ledger/main.ts')
    const compilerOptions = {
      // Without the paths to the release's sources, the compiler finds the declarations of the built package.
      paths: {},
      lib: ['ES2023', 'ESNext.Disposable', 'DOM', 'DOM.Iterable'],
      types: ['node'],
      allowImportingTsExtensions: true,
      allowJs: true,
      checkJs: true,
    }
    const project = { extends: './tsconfig.base.json', compilerOptions, files }
    writeFileSync(join(manual.folder, 'examples.json'), JSON.stringify(project))
    const compiled = runTool('typescript-7/bin/tsc', ['-p', 'examples.json', '--checkers', '1'], {
      cwd: manual.folder,
    })
    await expect(compiled).resolves.toBe('')
  })
})
