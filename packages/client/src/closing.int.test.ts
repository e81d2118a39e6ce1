import { EventLog } from '@goethe/core'
import { serve } from '@goethe/server'
import { MemoryLevel } from 'memory-level'
import { expect, it, onTestFinished } from 'vitest'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

it('close() waits for both calls of a trim by age', async () => {
  const log = await EventLog.open(new MemoryLevel())
  const server = await serve(log, { grpc: { port: 0 }, http: { port: 0 } })
  onTestFinished(() => server.stop().then(() => log.close()))
  const { grpc, http } = server.addresses
  for (const [topic, client] of Object.entries({
    grpc: connect(`goethe://127.0.0.1:${grpc!.port}`),
    web: connectWeb(`http://127.0.0.1:${http!.port}`),
  })) {
    await log.append(topic, 'old', { time: '2019-05-03' })
    const [{ count }] = await Promise.all([client.trim(topic, { before: '-30d' }), client.close()])
    expect(count).toBe(1)
  }
})
