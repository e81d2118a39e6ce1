import { systemClock } from '@goethe/core'
import { expect, test } from 'vitest'
import { memoryLog } from '../../../client/tests-support/test-server.js'
import { Continuity } from './read-continuity.js'

test.each([
  [{ role: 'writer' }, 'GOETHE_DIVERGED'],
  [{ role: 'writer', error: {} }, 'GOETHE_UNAVAILABLE'],
  [{ role: 'replica', error: {} }, 'GOETHE_DIVERGED'],
])('a server with the bucket status %j answers a foreign point with %s', async (status, code) => {
  await using log = await memoryLog()
  const { lastId } = await log.append('orders', 'Faust')
  const server = { clock: systemClock(), bucket: () => ({ status: () => status }) }
  const read = { topics: 'orders', options: {}, point: `2-0123456789abcdef-${lastId + 1n}` }
  await expect(new Continuity(log, server as never, read).check()).rejects.toMatchObject({ code })
})
