import { readFile, readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { connect } from '@goethe/client'
import { connect as connectWeb } from '@goethe/client/web'
import { readConfig, startServer } from '@goethe/server'
import { expect, test } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'

async function flipIn(directory: string, text: string): Promise<void> {
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue
    const path = join(entry.parentPath, entry.name)
    const bytes = await readFile(path)
    if (!bytes.includes(text)) continue
    bytes[bytes.indexOf(text)]! ^= 1
    await writeFile(path, bytes)
  }
}

test('a flipped bit in a segment costs the callers of a server one event', async () => {
  await using folder = await tempFolder()
  const data = join(folder.path, 'log')
  for (const letter of 'abc')
    await runGoethe(['append', 'orders', letter.repeat(90_000), '--data', data])
  await flipIn(data, 'b'.repeat(100))
  const flags = {
    data,
    'grpc.port': 0,
    'http.port': 0,
    'log.level': 'silent',
    'disk.reserveBytes': 0,
  }
  await using server = await startServer(readConfig({ flags }))
  const address = `goethe://127.0.0.1:${server.addresses.grpc!.port}`
  await using grpc = connect(address)
  await using web = connectWeb(`http://127.0.0.1:${server.addresses.http!.port}`)
  for (const log of [grpc, web]) {
    for (const options of [{}, { follow: true }, { reverse: true }]) {
      const events = log.read('orders', options)[Symbol.asyncIterator]()
      expect((await events.next()).value).toMatchObject({ sequence: options.reverse ? 3 : 1 })
      await expect(events.next()).rejects.toMatchObject({
        code: 'GOETHE_CORRUPT',
        message: expect.not.stringContaining(data),
        details: {
          topic: 'orders',
          firstSequence: 2,
          lastSequence: 2,
          firstId: expect.any(BigInt),
        },
      })
    }
  }
  const metrics = `http://127.0.0.1:${server.addresses.http!.port}/metrics`
  await expect
    .poll(async () => (await fetch(metrics)).text())
    .toMatch(/^goethe_requests_total.*events.*GOETHE_CORRUPT.* 3$/m)

  const goethe = (...args: string[]) => runGoethe([...args, '--server', address])
  expect(jsonLines((await goethe('verify')).stdout)).toMatchObject([
    { file: expect.any(String) },
    { topic: 'orders', message: expect.stringContaining('sequence 2') },
    { problems: 2 },
  ])
  const backup = join(folder.path, 'backup')
  expect(await goethe('backup', backup)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('--skip-damaged'),
  })
  expect(await goethe('backup', backup, '--skip-damaged')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('damaged at sequence 2'),
  })
  const copy = ['--data', join(folder.path, 'copy')]
  await runGoethe(['restore', backup, ...copy])
  expect(jsonLines((await runGoethe(['read', 'orders', ...copy])).stdout)).toMatchObject([
    { payload: 'a'.repeat(90_000) },
    { payload: '', metadata: { redacted: { lost: true } } },
    { payload: 'c'.repeat(90_000) },
  ])
})
