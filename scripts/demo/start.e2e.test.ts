import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'

const execute = promisify(execFile)
const pathTo = (name: string): string => fileURLToPath(new URL(name, import.meta.url))

test('arguments after `npm start --` go to `goethe serve`', async () => {
  const args = [pathTo('start.ts'), '--grpc-port', '4711', '--print-config']
  const { stdout } = await execute(process.execPath, args)
  expect(stdout).toMatch(/^ {2}port: 4711$/m)
}, 120_000)

test('`npx goethe` runs the command line that was built here', async () => {
  const { stdout } = await execute(process.execPath, [pathTo('../../bundle/goethe.mjs'), '--help'])
  expect(stdout).toContain('Usage: goethe')
})
