import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { withTestFolder } from './test-folder.ts'

it('removes what the tests have left, also if their run fails', async () => {
  let path = ''
  const failing = withTestFolder(async (folder, env) => {
    mkdirSync(join(env['TMPDIR']!, 'left/behind'), { recursive: true })
    expect(existsSync(join((path = folder), 'left'))).toBe(true)
    throw new Error('A test has failed')
  })
  await expect(failing).rejects.toThrow('A test has failed')
  expect(existsSync(path)).toBe(false)
})

it.skipIf(process.platform === 'win32')('removes the folder of an interrupted run', async () => {
  const program = `
    import { withTestFolder } from ${JSON.stringify(new URL('test-folder.ts', import.meta.url))}
    process.stdin.resume()
    await withTestFolder((folder) => new Promise(() => process.stdout.write(folder)))`
  const child = spawn(process.execPath, ['--input-type=module', '--eval', program])
  const folder = String((await once(child.stdout, 'data'))[0])
  expect(existsSync(folder)).toBe(true)
  child.kill('SIGINT')
  expect(await once(child, 'exit')).toEqual([130, null])
  expect(existsSync(folder)).toBe(false)
})
