import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { members } from '../build/set-up.ts'

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
const { version } = JSON.parse(read('package.json')) as { version: string }

test('only the root, which is the package `goethe`, can be published', () => {
  const names = members()
    .map((folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')))
    .filter((manifest) => manifest.private !== true)
    .map(({ name }) => name)
  expect(names).toEqual(['goethe'])
})

test.each([
  'deploy/helm/goethe/Chart.yaml',
  'deploy/kubernetes/README.md',
  'deploy/kubernetes/overlays/production/kustomization.yaml',
  'deploy/kubernetes/overlays/trial/kustomization.yaml',
  'docs/1-start/installing.md',
])('%s names the version of the package', (path) => {
  const named = read(path).match(/(?<=goethe[:-]|ersion: |newTag: )\d+\.\d+\.\d+(-\w+(\.\d+)?)?/g)
  expect(new Set(named)).toEqual(new Set([version]))
})

test('the changelog describes that version', () => {
  expect(read('CHANGELOG.md').split(/\r?\n/)).toContain(`## ${version}`)
})
