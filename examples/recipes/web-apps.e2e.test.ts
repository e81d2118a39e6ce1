import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { Agent, type IncomingMessage, request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { openLog } from 'goethe'
import { beforeEach, describe, expect, test } from 'vitest'

describe.each(['express-app.mjs', 'fastify-app.mjs'])('%s', (program) => {
  let directory: string
  let app: ChildProcess
  let port: number

  beforeEach(async () => {
    directory = mkdtempSync(join(tmpdir(), 'goethe-recipes-'))
    app = spawn(process.execPath, [fileURLToPath(new URL(program, import.meta.url))], {
      cwd: directory,
      env: { ...process.env, PORT: '0' },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    const [line] = (await once(app.stdout!, 'data')) as [Buffer]
    port = (JSON.parse(String(line)) as { port: number }).port
    return () => {
      app.kill('SIGKILL')
      rmSync(directory, { recursive: true, force: true })
    }
  })

  test('SIGTERM ends live responses, answers the request under way, and closes the log', async () => {
    const exit = once(app, 'exit')
    const live = await answer(request({ port, path: '/orders/live' }).end())

    // This client keeps its connection open, and has sent half of its request.
    const agent = new Agent({ keepAlive: true })
    const headers = { 'content-type': 'application/json', expect: '100-continue' }
    const sending = request({ port, path: '/orders', method: 'POST', agent, headers })
    sending.flushHeaders()
    await once(sending, 'continue')
    sending.write('{"item":')

    app.kill('SIGTERM')
    expect(await text(live)).toBe('')
    const response = await answer(sending.end('"Faust"}'))
    expect(response.statusCode).toBe(201)
    expect(JSON.parse(await text(response))).toMatchObject({ firstSequence: 1 })
    expect(await exit).toEqual([0, null])

    await using log = await openLog(join(directory, 'my-log'))
    expect((await log.read('orders').toArray()).map((event) => event.json())).toEqual([
      { item: 'Faust' },
    ])
  })
})

async function answer(sent: ReturnType<typeof request>): Promise<IncomingMessage> {
  const [response] = (await once(sent, 'response')) as [IncomingMessage]
  return response
}
