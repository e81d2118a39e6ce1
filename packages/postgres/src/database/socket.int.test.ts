import { Client } from 'pg'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { Proxy } from '../../tests-support/proxy.js'
import { useBareDatabase } from '../../tests-support/test-database.js'
import { Listener } from '../live/listener.js'
import { Borrowed } from './borrowed.js'
import { createPool } from './pool.js'
import { probe } from './probe.js'

describe.skipIf(!hasPostgres)('a silent connection leaves no socket open', () => {
  const database = useBareDatabase()

  const cases: Record<string, (proxy: Proxy) => Promise<void>> = {
    async 'if it is idle when its pool ends'(proxy) {
      const pool = await createPool(proxy.address)
      const connection = await pool.connect()
      connection.release()
      proxy.silence()
      await pool.end()
    },
    async 'if it comes back while its pool ends'(proxy) {
      const pool = await createPool(proxy.address)
      const connection = await pool.connect()
      const ended = pool.end()
      proxy.silence()
      connection.release()
      await ended
    },
    async 'if its pool replaces it'(proxy) {
      vi.useFakeTimers({ toFake: ['Date'] })
      const pool = await createPool(proxy.address)
      for (const idle of await Promise.all([pool.connect(), pool.connect()])) idle.release()
      proxy.silence()
      vi.setSystemTime(Date.now() + 10_000)
      const connection = await pool.connect()
      connection.release()
      await pool.end()
    },
    async "if a call or a projection closes it in the application's pool"(proxy) {
      const pool = database.newPool({ connectionString: proxy.address })
      const connection = new Borrowed(await pool.connect())
      proxy.silence()
      connection.close()
    },
    async 'if it belongs to a probe'(proxy) {
      await probe(database.newPool({ connectionString: proxy.address }), async () =>
        proxy.silence(),
      )
    },
    async 'if it listens'(proxy) {
      let listener!: Listener
      await new Promise<void>((onNotification, onError) => {
        const { address } = proxy
        listener = new Listener({
          address,
          channel: 'news',
          caller: 'test',
          onNotification,
          onError,
        })
        listener.ensure()
      })
      proxy.silence()
      await listener.close()
    },
  }

  test.each(Object.entries(cases))('%s', async (_, run) => {
    using proxy = await Proxy.start(database.server.port)
    const connect = vi.spyOn(Client.prototype, 'connect')
    onTestFinished(() => void vi.useRealTimers().restoreAllMocks())
    await run(proxy)
    const sockets = (connect.mock.contexts as Client[]).map(({ connection }) => connection.stream)
    expect(sockets).not.toHaveLength(0)
    await expect.poll(() => sockets.filter(({ destroyed }) => !destroyed).length).toBe(0)
  })
})
