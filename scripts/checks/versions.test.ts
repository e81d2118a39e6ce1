import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { packages } from '../build/set-up.mjs'

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
const { version } = JSON.parse(read('package.json')) as { version: string }

test('all packages have the version of the root, which is the package `goethe`', () => {
  const others = packages().filter(({ manifest }) => manifest.version !== version)
  expect(others.map(({ manifest }) => manifest.name)).toEqual([])
})

test('packages need exactly their own version of each other, because they share internal names', () => {
  const ranges = JSON.stringify(packages()).match(/workspace:[^"]*/g)
  expect(new Set(ranges)).toEqual(new Set(['workspace:*']))
})

test.each([
  'deploy/helm/goethe/Chart.yaml',
  'deploy/kubernetes/README.md',
  'deploy/kubernetes/overlays/production/kustomization.yaml',
  'deploy/kubernetes/overlays/trial/kustomization.yaml',
  'docs/1-start/installing.md',
])('%s names that version', (path) => {
  const named = read(path).match(/(?<=goethe[:-]|ersion: |newTag: )\d+\.\d+\.\d+(-\w+(\.\d+)?)?/g)
  expect(new Set(named)).toEqual(new Set([version]))
})

test('the changelog describes that version', () => {
  expect(read('CHANGELOG.md').split(/\r?\n/)).toContain(`## ${version}`)
})
