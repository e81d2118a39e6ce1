import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { GoetheError } from '@goethe/core'
import { expect, onTestFinished, test } from 'vitest'
import { placeGone } from '../../../bucket/src/objects/object-store.js'
import { errorOf, refusalOf } from '../../../bucket/src/objects/s3-refusals.js'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { bucketFailure } from '../opening/bucket-place.js'
import { linesOfError } from './failure.js'

const url = 's3://company/orders'

function refusal(status: number, code: string): GoetheError {
  const body = Buffer.from(`<Error><Code>${code}</Code></Error>`)
  return errorOf(url, refusalOf({ status, headers: {}, body }), false)
}

test.each([
  ['an outage', refusal(503, 'SlowDown'), ['--bucket-endpoint']],
  ['a wrong clock', refusal(403, 'RequestTimeTooSkewed'), []],
  ['a lost directory', placeGone(url, 'mount it again'), []],
  ['missing rights', refusal(403, 'AccessDenied'), []],
  ['wrong credentials', refusal(403, 'InvalidToken'), []],
])('the advice for %s of a bucket does not depend on the wording', (_name, cause, advice) => {
  for (const error of [cause, new GoetheError(cause.code, 'Other words', { cause })]) {
    expect(linesOfError(bucketFailure(error)).slice(1)).toEqual(
      advice.map((text) => expect.stringContaining(text)),
    )
  }
})

test('an error that only mentions a bucket keeps its usual advice', () => {
  const error = new GoetheError('GOETHE_LOCKED', 'The log in /srv/the bucket is already open')
  expect(bucketFailure(error)).toBe(error)
})

test('the doctor tells a bucket without a log from one that does not exist', async () => {
  const { folder, remove } = await temporaryFolder()
  onTestFinished(remove)
  const examine = async (path: string): Promise<string> =>
    (await runGoethe(['doctor', '--bucket', pathToFileURL(path).href])).stdout
  expect(await examine(folder)).toContain('has no log at this prefix')
  expect(await examine(join(folder, 'missing', 'log'))).toContain('Check the address')
})

test('a server that PostgreSQL refuses names the settings for its address', async () => {
  // With this byte, PostgreSQL says that it has no TLS.
  const database = createServer((socket) => socket.once('data', () => socket.end('N')))
  await once(database.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void database.close())
  const { port } = database.address() as AddressInfo
  const address = `postgres://ada@127.0.0.1:${port}/shop?sslmode=verify-full`
  const ports = ['--grpc-port', '0', '--http-port', '0']
  const { stderr } = await runGoethe(['serve', '--postgres', address, ...ports])
  expect(stderr).toContain('comes from --postgres, GOETHE_POSTGRES')
})
