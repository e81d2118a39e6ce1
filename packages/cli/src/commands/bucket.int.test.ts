import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { openBucketLog } from '@goethe/bucket'
import { defaultConfig, startServer } from '@goethe/server'
import { beforeEach, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let root: string
let bucket: string
let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  root = folder
  bucket = pathToFileURL(join(folder, 'bucket')).href
  data = join(folder, 'log')
  await using log = await openBucketLog(data, { bucket })
  await log.append('orders', 'Faust')
  return remove
})

const goethe = (...args: string[]) => runGoethe(args)
const json = async (...args: string[]) => jsonLines((await goethe(...args)).stdout)

test('restores a bucket, also to a time, and only into a new directory', async () => {
  const [latest, earlier] = [join(root, 'latest'), join(root, 'earlier')]
  expect(await json('restore', bucket, '--data', latest)).toMatchObject([{ independent: false }])
  expect((await goethe('read', 'orders', '--data', latest)).stdout).toContain('Faust')
  expect(await goethe('restore', bucket, '--at', '-2h', '--data', earlier)).toMatchObject({
    code: 2,
  })
  expect(await json('restore', bucket, '--at', '2200-01-01', '--data', earlier)).toMatchObject([
    { independent: true },
  ])
  expect((await goethe('restore', bucket, '--data', data)).stderr).toContain('GOETHE_NOT_EMPTY')
  expect(await goethe('restore', bucket)).toMatchObject({ code: 2 })
  expect(await goethe('restore', 'backup', '--at', '-2h', '--data', latest)).toMatchObject({
    code: 2,
  })
})

test('shows, checks and purges the bucket of a stopped log', async () => {
  const [before] = await json('bucket', 'status', bucket)
  expect(before).toMatchObject({ url: bucket, isReleased: true })
  expect(await goethe('bucket', 'purge', bucket, '--data', data)).toMatchObject({ code: 2 })
  expect(await goethe('bucket', 'purge', `${bucket}-typo`, '--data', data, '--yes')).toMatchObject({
    code: 1,
  })
  expect(await json('bucket', 'purge', bucket, '--data', data, '--yes')).toEqual([{ purged: true }])
  const [after] = await json('bucket', 'status', bucket)
  expect(after!['restorableFrom']).not.toBe(before!['restorableFrom'])
  expect(await json('bucket', 'check', bucket)).toMatchObject([{ logId: before!['logId'] }])
  expect(
    (await goethe('bucket', 'check', bucket, '--within', join(root, 'missing'))).stderr,
  ).toContain('Pass --within')
  expect(await json('doctor', '--bucket', bucket)).toMatchObject([
    { what: 'bucket', state: 'good' },
  ])
})

test('asks a server for its bucket, and has it purge that', async () => {
  const config = defaultConfig({
    data,
    bucket,
    'grpc-port': 0,
    'http-port': 0,
    'log.level': 'silent',
  })
  await using server = await startServer(config)
  const at = ['--server', `goethe://127.0.0.1:${server.addresses.grpc.port}`]
  const [before] = await json('bucket', 'status', ...at)
  expect(before).toMatchObject({ url: bucket, role: 'writer', warnings: [] })
  expect(await json('bucket', 'purge', '--yes', ...at)).toEqual([{ purged: true }])
  expect((await json('bucket', 'status', ...at))[0]!['restorableFrom']).not.toBe(
    before!['restorableFrom'],
  )
  expect(await json('doctor', ...at)).toContainEqual(
    expect.objectContaining({ what: 'bucket', state: 'good' }),
  )
})

test('a restore shows its progress on a terminal, and only there', async () => {
  const restore = (name: string, terminal: boolean) =>
    runGoethe(['restore', bucket, '--data', join(root, name)], { terminal })
  expect((await restore('seen', true)).stderr).toMatch(/Restoring \[[█░]+\] \d+%/)
  expect(await restore('piped', false)).toMatchObject({ code: 0, stderr: '' })
})
