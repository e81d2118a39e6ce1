import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { openLog } from 'goethe'
import { expect, onTestFinished, test } from 'vitest'
import { topics } from './events.js'

test('SIGTERM ends the program during a long job, which loses no attempt', async () => {
  const cwd = await mkdtemp(join(tmpdir(), 'videos-'))
  await using log = await openLog(join(cwd, 'videos-data'), { shared: true })
  const child = spawn(process.execPath, [fileURLToPath(new URL('start.mjs', import.meta.url))], {
    cwd,
    env: { ...process.env, PORT: '0', GOETHE_SERVER: '', STOP_TIMEOUT_MS: '1' },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const ended = once(child, 'exit')
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await ended
    await rm(cwd, { recursive: true })
  })

  const [line] = await Promise.race([once(child.stdout, 'data'), ended])
  await fetch(`${/http\S+/.exec(String(line))?.[0]}/videos/stuck`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: '{"plan":"free"}',
  })
  await expect.poll(() => log.describeConsumer(topics, 'studio')).toMatchObject({ running: [{}] })
  child.kill('SIGTERM')
  expect(await ended).toEqual([0, null])
  for await (const { event, attempt } of log.consumer(topics, 'studio')) {
    expect([event.type, attempt]).toEqual(['Uploaded', 1])
    break
  }
})
