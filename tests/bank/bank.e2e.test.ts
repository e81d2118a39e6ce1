/** More seeds: `npm run bank`. */
import { expect, test } from 'vitest'
import { buildReleasedWorkflows, hasLastRelease } from '../../scripts/programs/released-engine.mjs'
import { run } from '../../scripts/support/run.mjs'
import { bundleSources } from '../bundle-sources.mjs'

const program = await bundleSources('bank')

function seeds(count: number, ...options: string[]): Promise<string> {
  return run(process.execPath, [program, '--from', '1', '--seeds', String(count), ...options])
}

test('generated workflows pay each item once, through retries, cancellations and releases', async () => {
  expect(await seeds(200)).toContain('200 seeds from 1, 0 wrong')
})

test.skipIf(!hasLastRelease())(
  'they do so beside workers and operators of the last release',
  async () => {
    const report = await seeds(50, '--way', 'mixed', '--released', await buildReleasedWorkflows())
    expect(report).toContain('50 seeds from 1, 0 wrong')
  },
)
