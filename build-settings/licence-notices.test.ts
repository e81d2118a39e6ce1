import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { licenceNotices } from './licence-notices.ts'

it('our own files need no notice', () => {
  expect(licenceNotices([import.meta.filename])).toBe('')
})

it('packages with the same licence file and NOTICE share one copy of them', () => {
  const files = { 'LICENSE.md': 'The terms', NOTICE: 'A notice' }
  const notices = licenceNotices([install('a', 'MIT', files), install('@b/c', 'MIT', files)])
  expect(notices).toContain('a 1.0.0, MIT')
  expect(notices).toContain('@b/c 1.0.0, MIT')
  expect(notices.match(/The terms\n\nA notice/g)).toHaveLength(1)
})

it.each(['GPL-3.0-only', '(MIT AND GPL-3.0-only)', undefined])(
  'the licence %s is refused',
  (licence) => {
    const file = install('a', licence, { LICENSE: 'The terms' })
    expect(() => licenceNotices([file])).toThrow('package a has an unknown licence')
  },
)

it('a package without a licence file keeps its copyright lines, and needs the terms from another', () => {
  const bare = install('a', 'MIT', {
    'README.md': '# a\n## License\nCopyright Lotte\n## Usage\nCall it',
    'index.js': '// Copyright Werther\nexport {}',
  })
  expect(() => licenceNotices([bare])).toThrow('licence text for a 1.0.0')
  expect(licenceNotices([bare, install('b', 'MIT', { LICENSE: 'The terms' })])).toContain(
    'see b 1.0.0, MIT.\n\nCopyright Lotte\n\nCopyright Werther\n',
  )
})

/** Writes a package, and returns the path of its code. */
function install(name: string, license: string | undefined, files: Record<string, string>): string {
  const project = mkdtempSync(join(tmpdir(), 'goethe-notices-'))
  onTestFinished(() => rmSync(project, { recursive: true }))
  const folder = join(project, 'node_modules', name)
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version: '1.0.0', license }))
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text)
  return join(folder, 'index.js')
}
