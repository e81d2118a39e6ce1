import { execFile } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { openLog } from 'goethe'
import { serve } from 'goethe/server'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/server/tests-support/temp-folder.js'
import { condaProgram } from '../../scripts/programs/conda-programs.ts'

const python = condaProgram('python')
const proto = join(import.meta.dirname, '../../packages/protocol/proto')

test.skipIf(python === undefined)('it appends, reads, follows, and continues', async () => {
  await using folder = await tempFolder()
  const options = { cwd: folder.path, env: { PYTHONPATH: folder.path } }
  const run = async (...args: string[]) =>
    (await promisify(execFile)(python!, args, options)).stdout
  const files = readdirSync(join(proto, 'goethe/v1')).map((name) => `goethe/v1/${name}`)
  await run(
    '-m',
    'grpc_tools.protoc',
    '-I',
    proto,
    '--python_out=.',
    '--grpc_python_out=.',
    ...files,
  )

  await using log = await openLog(join(folder.path, 'log'))
  await using server = await serve(log, { http: { port: 0 }, grpc: { port: 0 } })
  const program = [
    join(import.meta.dirname, 'orders.py'),
    `127.0.0.1:${server.addresses.grpc.port}`,
  ]
  expect(await run(...program)).toBe("recent: ['Faust']\nlive: Egmont\nbilled: Faust\n")
  expect(await run(...program)).toBe(
    "recent: ['Faust', 'Egmont', 'Faust']\nlive: Egmont\nbilled: Egmont\n",
  )

  // Other examples of the manual append such payloads to the same topic.
  await log.append('orders', ['Faust', '{"euro":12}', '7', new Uint8Array([255])])
  expect(await run(...program)).toContain(`b'Faust', b'{"euro":12}', b'7', b'\\xff', 'Faust']`)
})
