import { hash } from 'node:crypto'
import { readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startLimitedServer } from '../../tests-support/limited-server.js'
import { tempFolder } from '../../tests-support/temp-folder.js'

test('a server whose store has found a damaged table is not ready, and names no files', async () => {
  await using folder = await tempFolder()
  const start = () => startLimitedServer({ flags: { data: folder.path } })
  {
    await using first = (await start()).server
    for (let at = 0; at < 100; at++) await first.server.log.append(hash('sha1', `${at}`), 'x')
  }
  {
    const { server, token } = await start()
    await using _ = server
    const name = readdirSync(folder.path).find((one) => one.endsWith('.ldb'))!
    const table = readFileSync(join(folder.path, name))
    table[2000]! ^= 1
    writeFileSync(join(folder.path, name), table, { flag: 'r+' })
    await expect(server.server.log.exportTo(() => undefined)).rejects.toMatchObject({
      code: 'GOETHE_CORRUPT',
    })

    expect(await server.get('/readyz')).toMatchObject({
      status: 503,
      json: { store: 'failed', reasons: [expect.stringContaining('restart the server')] },
    })
    const headers = { authorization: `Bearer ${token}` }
    for (const answer of [
      await server.get('/v1/topics/orders-1/events', headers),
      await server.send('POST', '/v1/topics/orders-1/events', 'x', headers),
    ]) {
      expect(answer.status).toBeGreaterThanOrEqual(500)
      expect(answer.text).not.toMatch(/\.ldb|offset/)
    }
    expect(JSON.stringify(server.lines)).toContain(name)
  }
  await using restarted = (await start()).server
  expect((await restarted.get('/readyz')).status).toBe(200)
  expect(await restarted.server.log.read('orders-1').toArray()).toHaveLength(3)
})
