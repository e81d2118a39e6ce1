import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { openLog } from 'goethe'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'

const page = readFileSync(new URL('../../docs/4-deploy/moving.md', import.meta.url), 'utf8')
const [fence = ''] = /^mv my-log .*$/m.exec(page) ?? []

test.each([false, true])(
  "the page's fence stops a forgotten process, also after its restart (shared: %s)",
  async (shared) => {
    await using folder = await tempFolder()
    const directory = join(folder.path, 'my-log')
    const open = () => (shared ? openLog(directory, { shared }) : openLog(directory))
    const running = await open()
    if ('on' in running) running.on('error', () => {})
    await running.append('orders', 'Faust')

    await promisify(execFile)('sh', ['-c', fence], { cwd: folder.path })
    await expect(running.append('orders', 'Egmont')).rejects.toThrow(
      'was removed, moved, emptied or replaced',
    )
    await running.close()
    await expect(open()).rejects.toMatchObject({ code: 'GOETHE_INVALID_STORE' })
  },
)
