import { relative } from 'node:path'
import { expect, test } from 'vitest'
import { isPackage } from '../../build-settings/declarations.ts'
import { root, spawnable } from '../support/run.ts'
import { filesIn } from '../support/unless-done.ts'

test('only npm and npx on Windows get a shell, with quoted arguments', () => {
  const words = ['pack', 'C:\\Faust & Co\\']
  expect(spawnable('npm', words, 'win32')).toEqual({
    file: 'npm "pack" "C:\\Faust & Co\\\\"',
    words: [],
    shell: true,
  })
  expect(spawnable('tar', words, 'win32')).toEqual({ file: 'tar', words, shell: false })
  expect(spawnable('npm', words, 'darwin')).toEqual({ file: 'npm', words, shell: false })
})

test('the build does not take a path of Windows for a package', () => {
  const ids = ['C:\\a\\b.d.ts', 'c:/a/b.d.ts', '/a/b.d.ts', './b.js', 'node:fs', '@goethe/core']
  expect(ids.filter(isPackage)).toEqual(['node:fs', '@goethe/core'])
})

test('Windows and macOS can store the names of all sources', () => {
  const names = ['build-settings', 'bundle', 'deploy', 'docs', 'packages', 'scripts']
    .flatMap((folder) => filesIn(`${root}/${folder}`))
    .map((path) => relative(root, path).toLowerCase())
  const forbidden = /[<>:"|?*]|[. ]$|[/\\](con|prn|aux|nul|com\d|lpt\d)([./\\]|$)/
  expect(names.filter((name, at) => forbidden.test(name) || names.indexOf(name) < at)).toEqual([])
})
