import { existsSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, it } from 'vitest'
import { pageModule } from '../../packages/console/build-page.mjs'
import { root } from '../support/run.mjs'
import { filesIn } from '../support/unless-done.mjs'
import { packages } from './set-up.mjs'

const folders = ['bundle', ...packages().map(({ folder }) => relative(root, folder))]

it.each(folders)('the notices of %s name each package in its code', (folder) => {
  // esbuild writes the path of each source file above its code.
  const comments = /^\/\/ \S*node_modules\/((?:@[^/]+\/)?[^/]+)/gm
  const bundled = filesIn(join(root, folder, 'dist'))
    .filter((file) => /\.c?js$/.test(file))
    .flatMap((file) => [...readFileSync(file, 'utf8').matchAll(comments)].map(([, name]) => name))
  expect(namesInNotices(folder)).toEqual(expect.arrayContaining([...new Set(bundled)]))
})

it.each([
  ['bundle', ['preact', 'uplot', 'typed-emitter', '@standard-schema/spec']],
  ['packages/console', ['preact', 'uplot']],
  ['packages/client', ['typed-emitter']],
])('the notices of %s also cover minified code and declarations', (folder, names) => {
  expect(namesInNotices(folder)).toEqual(expect.arrayContaining(names))
})

it('the console sends its notices to the browser', async () => {
  expect(await pageModule()).toMatch(/preact [\d.]+, MIT.{1,200}Copyright/)
})

function namesInNotices(folder: string): string[] {
  const file = join(root, folder, 'dist/THIRD-PARTY-NOTICES.txt')
  return existsSync(file) ? (readFileSync(file, 'utf8').match(/^\S+(?= \d\S+, )/gm) ?? []) : []
}
