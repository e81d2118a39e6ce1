import { expect, test } from 'vitest'
import { startTestServer } from '../../tests-support/test-server.js'

test('a list has one page, which names the next one unless it is the last', async () => {
  await using server = await startTestServer()
  const { log } = server.server
  const names = Array.from({ length: 1001 }, (_, number) => `t${1000 + number}`)
  await log.appendAll(names.map((topic) => ({ topic, payloads: 'Faust' })))
  await Promise.all(names.map((topic) => log.cursor(topic, 'billing').seek('end')))
  const schedule = names.map((key) => ({ key, event: 'later', delayMs: 86_400_000 }))
  await log.append('t1000', [], { schedule })
  for (const [path, list] of [
    ['/v1/topics?', 'topics'],
    ['/v1/cursors?', 'cursors'],
    ['/v1/scheduled?topic=t1000&', 'events'],
  ] as const) {
    const { json: first } = await server.get(path)
    expect(first[list]).toHaveLength(1000)
    const next = first['next'] as string | Record<string, string>
    const query = new URLSearchParams(typeof next === 'string' ? { after: next } : next)
    const { json: last } = await server.get(path + query.toString())
    expect(last).toEqual({ [list]: [expect.anything()] })
  }
})
