import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { failOnWarnings } from './fail-on-warnings.js'

failOnWarnings()

const page = readFileSync(new URL('../../docs/1-start/tutorial.md', import.meta.url), 'utf8')
const command = join(import.meta.dirname, '../../bundle/goethe.mjs')

test('the service of the tutorial answers as the page says, and stops on SIGTERM', async () => {
  await assertTutorial('open-log.ts', {}, ['--data', 'data'])
})

test.skipIf(!hasPostgres)('it does the same on PostgreSQL', async () => {
  await using postgres = await PostgresServer.start()
  const env = { DATABASE_URL: postgres.address }
  await assertTutorial('open-log-postgres.ts', env, ['--postgres', postgres.address])
})

/** Runs two processes of the service, which take the page's requests in turns. */
async function assertTutorial(openLog: string, env: object, logOptions: string[]): Promise<void> {
  const program = copyWith(openLog)
  const cwd = mkdtempSync(join(tmpdir(), 'goethe-tutorial-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const services = await Promise.all([start(program, cwd, env), start(program, cwd, env)])

  const requests = [...page.matchAll(/curl -X (\w+) localhost:3000(\S+) +#=> (.*)/g)]
  expect(requests).toHaveLength(4)
  for (const [index, [, method = '', path, answer]] of requests.entries()) {
    const response = await fetch(`${services[index % 2]!.origin}${path}`, { method })
    expect(await response.text()).toBe(`${answer}\n`)
  }

  const read = ['read', 'loans', ...logOptions]
  expect(page).toContain(`npx goethe ${read.slice(0, 3).join(' ')}`)
  const { stdout } = await promisify(execFile)(process.execPath, [command, ...read], { cwd })
  expect(stdout).toContain('werther')
  for (const { stop } of services) expect(await stop()).toEqual([0, null])
}

function copyWith(openLog: string): string {
  const folder = join(import.meta.dirname, 'dist', openLog.replace('.ts', ''))
  cpSync(join(import.meta.dirname, 'tutorial'), folder, {
    recursive: true,
    filter: (path) => !path.endsWith('.test.ts'),
  })
  cpSync(join(import.meta.dirname, 'tutorial', openLog), join(folder, 'open-log.ts'))
  return join(folder, 'main.ts')
}

async function start(program: string, cwd: string, env: object) {
  const service = spawn(process.execPath, [program], {
    cwd,
    env: { PORT: '0', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const ended = once(service, 'exit')
  const end = (signal: NodeJS.Signals) => {
    service.kill(signal)
    return ended
  }
  onTestFinished(async () => void (await end('SIGKILL')))
  const [, port] = /port: (\d+)/.exec(String(await once(service.stdout, 'data')))!
  return { origin: `http://127.0.0.1:${port}`, stop: () => end('SIGTERM') }
}
