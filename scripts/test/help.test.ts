import { expect, test } from 'vitest'
import { run } from '../support/run.ts'

test('npm test -- --help names the arguments and the steps', async () => {
  const printed = await run(process.execPath, ['scripts/test/main.ts', '--help'])
  expect(printed).toMatch(/^npm test .*--only.*browser-suites/s)
})
