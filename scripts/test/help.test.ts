import { expect, test } from 'vitest'
import { run } from '../support/run.mjs'

test('npm test -- --help names the arguments and the steps', async () => {
  const printed = await run(process.execPath, ['scripts/test/main.mjs', '--help'])
  expect(printed).toMatch(/^npm test .*--only.*browser-suites/s)
})
