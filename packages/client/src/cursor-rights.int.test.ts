import { expect, onTestFinished, test } from 'vitest'
import { authorized } from '../../server/src/auth/authorized-log.js'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { connect } from './index.js'

test('a caller that may not read gets the lag from a fixed start', async () => {
  const log = await memoryLog()
  onTestFinished(() => log.close())
  await log.append('orders', ['Faust', 'Egmont', 'Stella'])
  const grants = [{ topics: 'orders', rights: ['consume'] }] as const
  const context = { logFor: () => authorized(log, { name: 'metrics', grants }) }
  const server = await TestServer.start(log, { context })
  const client = connect(server.address)
  onTestFinished(() => client.close().then(() => server.stop()))
  expect(await client.cursor('orders', 'billing', { from: '2019-05-03' }).lag()).toBe(3)
})
