import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { openLog } from 'goethe'
import { workflows } from 'goethe/workflows'
import { expect, onTestFinished, test } from 'vitest'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

test('SIGTERM ends the program during a long step, which loses no attempt', async () => {
  const cwd = await mkdtemp(join(tmpdir(), 'videos-'))
  await using log = await openLog(join(cwd, 'videos-data'), { shared: true })
  const child = spawn(process.execPath, [fileURLToPath(new URL('main.ts', import.meta.url))], {
    cwd,
    env: { ...process.env, PORT: '0', GOETHE_SERVER: '', STOP_TIMEOUT_MS: '1' },
    stdio: ['ignore', 'pipe', 'pipe'],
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
  await expect
    .poll(() => log.describeConsumer('workflows', 'executor'))
    .toMatchObject({ running: [{}] })
  child.kill('SIGTERM')
  expect(await ended).toEqual([0, null])
  const flows = workflows(log, { produce: (run) => run.step('transcode', () => 'quick') })
  await using _worker = await flows.work()
  await flows.result('stuck')
  expect((await flows.describe('stuck')).timeline).toMatchObject([
    { type: 'Started' },
    { type: 'Done', attempt: 1 },
    { type: 'Completed' },
  ])
})
