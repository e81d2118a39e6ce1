/** Both clients do more at once than one of their requests or pages takes. */
import type { EventLog, EventLogApi } from '@goethe/core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { range, sequences } from '../../core/conformance/support.js'
import { steadyClock } from '../../core/tests-support/steady-clock.js'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

async function served(way: string): Promise<{ log: EventLog; client: EventLogApi }> {
  const log = await memoryLog()
  const server = await (way === 'HTTP' ? WebServer.start(log) : TestServer.start(log))
  const options = { clock: steadyClock() }
  const client =
    server instanceof WebServer
      ? (connectWeb(server.url, options) as unknown as EventLogApi)
      : connect(server.address, options)
  onTestFinished(async () => {
    await client.close()
    await server.stop()
    await log.close()
  })
  return { log, client }
}

describe.each(['gRPC', 'HTTP'])('a client over %s', (way) => {
  test('keeps the order and the receipts of more appends than one request takes', async () => {
    const { log, client } = await served(way)
    const numbers = range(1, 1400)
    const receipts = await Promise.all(
      numbers.map((number) => client.append('a', Array<string>(3).fill(String(number)))),
    )
    expect(receipts.map(({ lastSequence }) => lastSequence)).toEqual(numbers.map((one) => 3 * one))
    const stored = (await log.read('a').toArray()).map((event) => Number(event.text()))
    expect(stored).toEqual(numbers.flatMap((number) => [number, number, number]))
  })

  test('keeps a limit that ends behind the largest page', async () => {
    const { log, client } = await served(way)
    await log.append('a', Array<string>(11_200).fill('x'))
    const events = await client.read('a', { reverse: true, limit: 11_150 }).toArray()
    expect(sequences(events)).toEqual(range(51, 11_200).reverse())
  })

  test('acknowledges more deliveries in one turn than one request takes', async () => {
    const { log, client } = await served(way)
    const count = 2100
    await log.append('a', Array<string>(count).fill('x'))
    const acks: (() => Promise<void>)[] = []
    const options = { maxInFlight: count, ackTimeoutMs: 3_600_000 }
    for await (const { ack } of client.consumer('a', 'c', options)) {
      if (acks.push(ack) < count) continue
      await Promise.all(acks.map((one) => one()))
      break
    }
    expect(await log.cursor('a', 'c').lag()).toBe(0)
  })
})
