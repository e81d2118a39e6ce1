import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { runsAll } from '../../packages/core/tests-support/all-tests.js'
import { bundleSources } from '../bundle-sources.ts'

const canMount = process.platform === 'linux' && process.getuid?.() === 0
const [fullDisks, damages] = runsAll ? ['18', '36'] : ['9', '12']

async function run(...options: string[]) {
  return (
    await promisify(execFile)(process.execPath, [await bundleSources('campaigns'), ...options])
  ).stdout
}

test.runIf(canMount)('a full disk loses nothing that was acknowledged', async () => {
  expect(await run('--full-disk', fullDisks, '--damage', '0')).toContain(
    `${fullDisks} rounds, 0 wrong`,
  )
})

test('damage is reported or harmless, and a repair gives a sound log', async () => {
  expect(await run('--full-disk', '0', '--damage', damages)).toContain(`${damages} rounds, 0 wrong`)
})
