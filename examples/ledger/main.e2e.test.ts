import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

test.for(['a directory', 'PostgreSQL'])(
  'the program starts on %s, answers, and stops at SIGTERM',
  async (place, { skip }) => {
    skip(place === 'PostgreSQL' && !hasPostgres)
    await using database = place === 'PostgreSQL' ? await PostgresServer.start() : undefined
    const cwd = await mkdtemp(join(tmpdir(), 'ledger-'))
    const child = spawn(process.execPath, [fileURLToPath(new URL('main.ts', import.meta.url))], {
      cwd,
      env: {
        ...process.env,
        PORT: '0',
        GOETHE_POSTGRES: database?.address ?? '',
        GOETHE_SERVER: '',
        WEBHOOK_URL: '',
        CONSOLE_PASSWORD: database ? 'secret' : '',
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    const ended = once(child, 'exit')
    onTestFinished(async () => {
      child.kill('SIGKILL')
      await ended
      await rm(cwd, { recursive: true })
    })

    const [line] = await Promise.race([once(child.stdout, 'data'), ended])
    const response = await fetch(`${/http\S+/.exec(String(line))?.[0]}/accounts/a`)
    expect(await response.json()).toMatchObject({ message: 'There is no account a' })
    const topicsFor = (password: string) =>
      fetch(new URL('/admin/log/v1/topics', response.url), {
        headers: { authorization: `Basic ${btoa(`auditor:${password}`)}` },
      })
    const answers = [await topicsFor('secret'), await topicsFor('wrong')]
    expect(answers.map(({ status }) => status)).toEqual(database ? [200, 401] : [404, 404])
    child.kill('SIGTERM')
    expect(await ended).toEqual([0, null])
    expect(await readdir(cwd)).toEqual(database ? [] : ['ledger-data'])
  },
)
