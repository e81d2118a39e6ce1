import { defaultConfig, startServer } from '@goethe/server'
import { expect, test } from 'vitest'
import { awsMocks } from '../../../bucket/tests-support/aws-mocks.js'
import { runGoethe } from '../../tests-support/run-goethe.js'

const status = ['bucket', 'status', 's3://company/orders']

test('a command asks for the role of the instance only if a flag or a variable says so', async () => {
  const aws = await awsMocks()
  expect((await runGoethe(status)).stderr).toContain('--bucket-instance-role')
  expect(aws.metadata.requests).toHaveLength(0)
  expect((await runGoethe([...status, '--bucket-instance-role'])).stderr).toContain('has no log')
  const environment = { GOETHE_BUCKET_INSTANCE_ROLE: 'true' }
  expect((await runGoethe(status, { environment })).stderr).toContain('has no log')
  expect(aws.signer()).toBe('INSTANCE us-east-1')
})

test('a command passes --bucket-virtual-host on', async () => {
  await awsMocks()
  expect((await runGoethe([...status, '--bucket-virtual-host'])).stderr).toContain(
    'must not be an IP address',
  )
})

test('a server passes its settings for the way into a bucket on', async () => {
  const aws = await awsMocks()
  const start = (more: object): Promise<unknown> =>
    startServer(
      defaultConfig({
        data: `${aws.folder}/log`,
        bucket: 's3://company/orders',
        'bucket.replica': true,
        'grpc-port': 0,
        'http-port': 0,
        'log.level': 'silent',
        ...more,
      }),
    )
  await expect(start({})).rejects.toThrow('--bucket-instance-role')
  expect(aws.metadata.requests).toHaveLength(0)
  await expect(start({ 'bucket.instanceRole': true })).rejects.toThrow('has no log')
  await expect(start({ 'bucket.virtualHost': true })).rejects.toThrow('must not be an IP address')
})
