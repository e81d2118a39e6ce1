import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { packageInputs } from './build-inputs.ts'
import { root } from '../support/run.ts'

it('a change to any source of the web client builds it again', () => {
  const folder = join(root, 'packages/client')
  const { sources } = JSON.parse(readFileSync(join(folder, 'dist/web.js.map'), 'utf8'))
  const inputs = new Set(packageInputs(folder))
  expect(sources).toContain('../../core/src/contract/errors.ts')
  expect(sources.filter((path: string) => !inputs.has(join(folder, 'dist', path)))).toEqual([])
})
