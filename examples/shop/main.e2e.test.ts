import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { readConfig, startServer } from 'goethe'
import { beforeEach, expect, test } from 'vitest'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

const main = fileURLToPath(new URL('main.ts', import.meta.url))
const customer = 'lotte@example.com'
let folder: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'goethe-shop-'))
  return () => rm(folder, { recursive: true, force: true })
})

const mails = [`Mail to ${customer}: Please pay 2500 cents`, `Mail to ${customer}: Thank you`]

test('goes on after a restart, and sends no mail again, with all data in a folder', async () => {
  expect(await sellAndRestart({})).toEqual(mails)
})

test.skipIf(!hasPostgres)('does the same with a server and PostgreSQL', async () => {
  await using postgres = await PostgresServer.start()
  const flags = {
    data: join(folder, 'server'),
    'grpc.port': 0,
    'http.port': 0,
    'log.level': 'silent',
    'disk.reserveBytes': 0,
  }
  const server = await startServer(readConfig({ flags }))
  try {
    const environment = {
      GOETHE_SERVER: `goethe://127.0.0.1:${server.addresses.grpc.port}`,
      DATABASE_URL: postgres.address,
    }
    expect(await sellAndRestart(environment)).toEqual(mails)
  } finally {
    await server.stop({ deadlineMs: 0 })
  }
})

/** Places an order before a restart of the program, and pays it after that. Resolves to the mails. */
async function sellAndRestart(environment: Record<string, string>): Promise<string[]> {
  const wanted = { customer, item: 'faust', copies: 2 }
  const order = { id: '17', ...wanted, cents: 2500 }

  const before = await Program.start(environment)
  await before.send('POST', 'items/faust/copies', { copies: 3, cents: 1250 })
  expect(await before.send('PUT', 'orders/17', wanted)).toEqual(order)
  await before.line('Mail')
  expect(await before.stop()).toBe(0)

  const after = await Program.start(environment)
  expect(await after.send('PUT', 'orders/18', wanted)).toMatchObject({
    statusCode: 409,
    message: 'Copies of faust that are left: 1',
  })
  await after.send('POST', 'orders/17/payment', { cents: 2500 })
  await expect
    .poll(() => after.send('GET', `orders?customer=${customer}`))
    .toEqual([{ ...order, status: 'paid' }])
  await after.line('Mail')
  expect(await after.stop()).toBe(0)
  return [...before.lines, ...after.lines].filter((line) => line.startsWith('Mail'))
}

/** The program as a user starts it. */
class Program {
  readonly lines: string[] = []
  readonly #child
  readonly #closed
  readonly #reader
  #url = ''

  private constructor(environment: Record<string, string>) {
    this.#child = spawn(process.execPath, [main], {
      cwd: folder,
      env: { ...process.env, PORT: '0', ...environment },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    this.#closed = once(this.#child, 'close')
    this.#reader = createInterface({ input: this.#child.stdout })
    this.#reader.on('line', (line) => this.lines.push(line))
  }

  static async start(environment: Record<string, string>): Promise<Program> {
    const program = new Program(environment)
    const line = await program.line('The shop is open at ')
    program.#url = line.split(' ').at(-1)!
    return program
  }

  /** Resolves to the first line that begins like this, as soon as there is one. */
  async line(start: string): Promise<string> {
    for (;;) {
      const found = this.lines.find((line) => line.startsWith(start))
      if (found !== undefined) return found
      await once(this.#reader, 'line')
    }
  }

  /** Resolves to the JSON of the answer. */
  async send(method: string, path: string, body?: object): Promise<unknown> {
    const response = await fetch(`${this.#url}/${path}`, {
      method,
      ...(body && {
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      }),
    })
    const text = await response.text()
    return text === '' ? undefined : JSON.parse(text)
  }

  async stop(): Promise<unknown> {
    this.#child.kill('SIGTERM')
    return (await this.#closed)[0]
  }
}
