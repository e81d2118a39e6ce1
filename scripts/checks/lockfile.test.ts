import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

test('the lockfile names no host, so that every registry can serve it', () => {
  const lockfile = readFileSync(new URL('../../pnpm-lock.yaml', import.meta.url), 'utf8')
  expect(lockfile).toContain('integrity:')
  expect(lockfile).not.toMatch(/:\/\/|tarball:/)
})

test.each(['site', 'bench/peers'])('the lockfile of %s names no registry', (folder) => {
  const lockfile = readFileSync(
    new URL(`../../${folder}/package-lock.json`, import.meta.url),
    'utf8',
  )
  expect(lockfile).toContain('"integrity"')
  expect(lockfile).not.toContain('"resolved"')
})
