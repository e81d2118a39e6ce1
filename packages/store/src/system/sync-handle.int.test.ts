import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { afterEach, expect, test, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { syncHandle } from './files.js'

afterEach(syncBuiltinESMExports)

test.for(['sync', 'datasync'] as const)(
  'a missing %s uses the descriptor, but a failed one is not repeated',
  async (method) => {
    await using folder = await tempFolder()
    await using handle = await fs.promises.open(`${folder.path}/file`, 'w')
    using byDescriptor = vi.spyOn(fs, `f${method}`)
    syncBuiltinESMExports()

    handle[method] = () => Promise.reject(new Error('EIO'))
    await expect(syncHandle(handle, method)).rejects.toThrow('EIO')
    handle[method] = () => Promise.reject(new Error('Method not implemented.'))
    await syncHandle(handle, method)
    expect(byDescriptor.mock.calls.map(([file]) => file)).toEqual([handle.fd])
  },
)
