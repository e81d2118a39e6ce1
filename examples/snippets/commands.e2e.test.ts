import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { Readable } from 'node:stream'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { freePort } from '../../packages/core/tests-support/free-ports.js'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { type RunningServer, runServer } from './running-server.js'
import { failOnWarnings } from './fail-on-warnings.js'

failOnWarnings()

const root = new URL('../../', import.meta.url)
const goethe = fileURLToPath(new URL('bundle/dist/main.js', root))

/** The test runs the commands on each of these pages in order, as a reader would. */
const pages = [
  'README.md',
  'docs/3-connect/api.md',
  'docs/3-connect/workers.md',
  'docs/3-connect/cloudevents.md',
  'docs/3-connect/durable-streams.md',
  'docs/3-connect/input.md',
  'docs/reference/routes.md',
]
/** The same for pages whose reader has a log with events. */
const operatorPages = [
  'docs/4-deploy/server.md',
  'docs/4-deploy/security.md',
  'docs/5-operate/backup.md',
  'docs/5-operate/console.md',
  'docs/5-operate/troubleshooting.md',
  'docs/5-operate/upgrading.md',
]

/** The reader of these has a database, and a log in the directory `my-log`. */
const postgresPages = hasPostgres ? ['docs/4-deploy/moving.md'] : []

describe.each([...pages, ...operatorPages, ...postgresPages])('the commands in %s', (page) => {
  let server: RunningServer
  let addresses: Pick<RunningServer, 'address' | 'http'>
  let database: PostgresServer | undefined
  let stopServing: (() => Promise<unknown>) | undefined

  beforeAll(async () => {
    addresses = server = await runServer()
    // Replaces `npx` by a script that runs the built program, because npx itself is slow.
    const scripts = { npx: '"$@"', goethe: `'${process.execPath}' '${goethe}' "$@"` }
    for (const [name, text] of Object.entries(scripts))
      writeFileSync(join(server.directory, name), `#!/bin/sh\nexec ${text}\n`, { mode: 0o755 })
    if (postgresPages.includes(page)) {
      database = await PostgresServer.start()
      await run('goethe append orders Faust --data my-log', false)
    }
    if (operatorPages.includes(page))
      await fetch(`http://${server.http}/v1/topics/orders/events`, {
        method: 'POST',
        body: 'Faust',
      })
  })

  afterAll(async () => {
    await stopServing?.()
    await database?.[Symbol.asyncDispose]()
    await server[Symbol.asyncDispose]()
  })

  test.each(commandsOf(page))('%s', async (command) => {
    if (command.startsWith('goethe serve')) return serve(command)
    const follows = command.includes('follow')
    const { code, output, notes } = await run(command, follows)
    expect(output).not.toContain('GOETHE_')
    if (!follows) expect({ code, notes }).toEqual({ code: 0, notes })
    for (const expected of announced(command)) expect(output).toContain(expected)
    const file = / > (\S+)$/.exec(command)?.[1]
    expect(file ? readFileSync(join(server.directory, file), 'utf8') : output).not.toBe('')
    // The reader saves this part of what `goethe token` prints.
    const auth = /^auth:\n( .*\n)+/m.exec(notes)?.[0]
    if (auth) writeFileSync(join(server.directory, 'goethe.yaml'), auth)
  })

  /** Replaces the server by that of the command, on free ports. */
  async function serve(command: string): Promise<void> {
    await server.server.stop({ deadlineMs: 0 })
    const [grpc, http] = [await freePort(), await freePort()]
    addresses = { address: `goethe://127.0.0.1:${grpc}`, http: `127.0.0.1:${http}` }
    const child = start(
      `exec ${command} --grpc-port ${grpc} --http-port ${http} --disk-reserve-bytes 0 2>&1`,
    )
    const closed = once(child, 'close')
    stopServing = () => {
      child.kill()
      return closed
    }
    let output = ''
    await new Promise<void>((resolve, reject) => {
      child.once('close', () => reject(new Error(`The server has ended: ${output}`)))
      child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
        output += chunk
        if (output.includes('Goethe is ready')) resolve()
      })
    })
  }

  function start(command: string): ChildProcessByStdio<null, Readable, Readable> {
    return spawn('bash', ['-c', command.replaceAll('localhost:1338', addresses.http)], {
      cwd: server.directory,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: {
        ...process.env,
        BROWSER: 'true',
        DATABASE_URL: database?.address,
        GOETHE_SERVER: addresses.address,
        PATH: `${server.directory}${delimiter}${process.env['PATH'] ?? ''}`,
      },
    })
  }

  /** Runs a command. If it follows a topic, ends it as soon as it has printed an event. */
  async function run(
    command: string,
    follows: boolean,
  ): Promise<{ code: number; output: string; notes: string }> {
    const child = start(command)
    let output = ''
    let notes = ''
    let isTold = false
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => (notes += chunk))
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      output += chunk
      if (!follows || !output.includes('"payload') || isTold) return
      // Only once, because the process may be gone the next time.
      isTold = true
      process.kill(-child.pid!, 'SIGTERM')
    })
    const [code] = (await once(child, 'close')) as [number]
    return { code, output, notes }
  }
})

/** Returns what the `#=>` comments behind a command say that its output contains. */
function announced(command: string): string[] {
  return [...command.matchAll(/#=> (.*)$/gm)].map(([, text]) => text ?? '')
}

/** Returns the commands on a page. A backslash at the end of a line continues the command. */
function commandsOf(page: string): string[] {
  const text = readFileSync(new URL(page, root), 'utf8')
  const blocks = [...text.matchAll(/^```sh\n(.*?)^```$/gms)].map(([, block]) => block ?? '')
  return blocks
    .flatMap((block) => block.replaceAll('\\\n', '\\\u0000').split('\n'))
    .map((line) => line.replaceAll('\u0000', '\n'))
    .filter((line) => line !== '' && !line.startsWith('#'))
}
