import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { pageModule } from '../../packages/console/build-page.mjs'
import { root } from '../support/run.ts'
import { filesIn } from '../support/unless-done.ts'

const dist = join(root, 'bundle/dist')

it('the notices name each package in the bundled code', () => {
  // esbuild writes the path of each source file above its code.
  const comments = /^\/\/ \S*node_modules\/((?:@[^/]+\/)?[^/]+)/gm
  const bundled = filesIn(dist)
    .filter((file) => /\.c?js$/.test(file))
    .flatMap((file) => [...readFileSync(file, 'utf8').matchAll(comments)].map(([, name]) => name))
  expect(namesInNotices()).toEqual(expect.arrayContaining([...new Set(bundled)]))
})

it('the notices also cover minified code and declarations', () => {
  const names = ['preact', 'uplot', 'typed-emitter', '@standard-schema/spec']
  expect(namesInNotices()).toEqual(expect.arrayContaining(names))
})

it('the console sends its notices to the browser', async () => {
  expect(await pageModule()).toMatch(/preact [\d.]+, MIT.{1,200}Copyright/)
})

function namesInNotices(): string[] {
  const notices = readFileSync(join(dist, 'THIRD-PARTY-NOTICES.txt'), 'utf8')
  return notices.match(/^\S+(?= \d\S+, )/gm) ?? []
}
