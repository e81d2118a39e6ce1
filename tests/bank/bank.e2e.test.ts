/** More seeds: `npm run bank`. */
import { expect, test } from 'vitest'
import {
  buildReleasedWorkflows,
  hasLastRelease,
  lastRelease,
  release06,
} from '../../scripts/programs/released-engine.mjs'
import { run } from '../../scripts/support/run.mjs'
import { bundleSources } from '../bundle-sources.mjs'

const program = await bundleSources('bank')

function seeds(count: number, ...options: string[]): Promise<string> {
  return run(process.execPath, [program, '--from', '1', '--seeds', String(count), ...options])
}

test('generated workflows pay each item once, through retries, cancellations and releases', async () => {
  expect(await seeds(200)).toContain('200 seeds from 1, 0 wrong')
})

test.skipIf(!hasLastRelease()).each([
  ['0.6', release06],
  ['0.7', lastRelease],
])('they do so beside workers and operators of release %s', async (release, commit) => {
  const earlier = ['--release', release, '--released', await buildReleasedWorkflows(commit)]
  const report = await seeds(50, '--way', 'mixed', ...earlier)
  expect(report).toContain('50 seeds from 1, 0 wrong')
})
