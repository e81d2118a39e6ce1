import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { bundleSources } from '../bundle-sources.mjs'

const canMount = process.platform === 'linux' && process.getuid?.() === 0

async function run(...options: string[]) {
  return (
    await promisify(execFile)(process.execPath, [await bundleSources('campaigns'), ...options])
  ).stdout
}

test.runIf(canMount)('a full disk loses nothing that was acknowledged', async () => {
  expect(await run('--full-disk', '18', '--damage', '0')).toContain('18 rounds, 0 wrong')
})

test('damage is reported or harmless, and a repair gives a sound log', async () => {
  expect(await run('--full-disk', '0', '--damage', '36')).toContain('36 rounds, 0 wrong')
})
