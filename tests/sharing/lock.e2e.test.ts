// Runs the table of the lock on Node.js. `npm run platforms` runs it in Bun and Deno.
import { cpSync, mkdirSync, realpathSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { root, run } from '../../scripts/support/run.ts'

const installations = {
  with: ['classic-level', 'fs-native-extensions'],
  without: ['classic-level'],
}

let folder: string

beforeAll(async () => {
  const temporary = await tempFolder()
  folder = temporary.path
  for (const [name, packages] of Object.entries(installations)) {
    const project = join(folder, name)
    cpSync(join(root, 'tests/platforms/lock'), project, { recursive: true })
    // Through a link, the package would find the addon of the workspace.
    for (const path of ['package.json', 'bundle/dist'])
      cpSync(join(root, path), join(project, path), { recursive: true })
    mkdirSync(join(project, 'node_modules'))
    for (const path of packages.map((one) => `node_modules/${one}`))
      symlinkSync(realpathSync(join(root, path)), join(project, path))
  }
  return () => temporary[Symbol.asyncDispose]()
})

test.runIf(process.platform === 'linux').for([
  ['with', 'without'],
  ['without', 'with'],
] as const)('%s the addon, a directory never gets two writers', async ([own, other]) => {
  const options = { cwd: join(folder, own), env: { ...process.env, NODE_PATH: '' } }
  expect(await run(process.execPath, ['table.mjs', join(folder, other)], options)).toBe('20 rows\n')
})
