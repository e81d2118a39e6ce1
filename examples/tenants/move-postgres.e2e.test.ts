import { execFile } from 'node:child_process'
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import type { PostgresLog } from 'goethe/postgres'
import pg from 'pg'
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import {
  PostgresServer,
  hasPostgres,
  postgresPrograms,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { blocks } from '../snippets/code-blocks.js'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'
import { openTenants } from './tenant-logs.mjs'

failOnWarnings()

const root = join(import.meta.dirname, '../..')
const page = readFileSync(join(root, 'docs/4-deploy/tenants.md'), 'utf8')
const [create = '', copy = '', fenceAndCopy = '', open = '', remove = '', ...others] = blocks(
  page,
  ['sh'],
)

describe.skipIf(!hasPostgres)('with two servers', () => {
  let from: PostgresServer
  let to: PostgresServer
  let folder: string

  beforeAll(async () => {
    const temporary = await tempFolder()
    folder = temporary.path
    ;[from, to] = await Promise.all([PostgresServer.start(), PostgresServer.start()])
    for (const server of [from, to]) {
      // As on a managed service, the owner is no superuser.
      await sql(server, 'create role app login; create role owner login')
      await sql(server, 'grant create on database postgres to owner')
    }
    for (const name of ['fence.sql', 'grant.sql'])
      copyFileSync(join(import.meta.dirname, name), join(folder, name))
    const goethe = `#!/bin/sh\nexec '${process.execPath}' '${root}/bundle/dist/main.js' "$@"\n`
    writeFileSync(join(folder, 'goethe'), goethe, { mode: 0o755 })
    await run(create)
    return () => Promise.all([from, to, temporary].map((one) => one[Symbol.asyncDispose]()))
  })

  test('the fence fails for a role that can still write, and nothing is copied', async () => {
    await sql(from, 'create role member in role app')
    await expect(run(fenceAndCopy.replace('role=app', 'role=member'))).rejects.toThrow(
      'The role can still write to acme.',
    )
    expect(await sql(to, "select from pg_namespace where nspname = 'acme'")).toEqual([])
  })

  test("the page's commands lose no acknowledged event of a forgotten instance", async () => {
    expect(others).toEqual([])
    const printed = vi.spyOn(console, 'error').mockImplementation(() => {})
    onTestFinished(() => printed.mockRestore())
    const old = await openAcme(from)
    await old.schedule('reports', 'due', { key: 'yearly', delayMs: 365 * 86_400_000 })
    const acknowledged: string[] = []
    const append = (log: PostgresLog, key: string): Promise<unknown> =>
      log.append('orders', key, { idempotencyKey: key })

    const worker = old.consumer('orders', 'mailer')
    const working = worker.run(() => {}, { onError() {} }).catch((error: unknown) => error)

    // Nobody tells this instance of the move. It appends until the log refuses.
    const forgotten = ['a', 'b'].map(async (name) => {
      for (let number = 0; ; number++) {
        const key = `${name}-${number}`
        try {
          await append(old, key)
        } catch (error) {
          return { key, error }
        }
        acknowledged.push(key)
        await new Promise((resolve) => setTimeout(resolve, 20))
      }
    })
    await run(copy)
    await expect(openTenants({ acme: addressOf(to, 'app') })).rejects.toMatchObject({
      code: 'GOETHE_FORBIDDEN',
    })

    const [pending, late, client] = [await begin(from), await begin(from), await begin(from)]
    await old.within(pending, { visible: 'afterCommit' }).append('orders', 'pending')
    await pending.query('commit')
    acknowledged.push('pending')
    await old.within(late).append('orders', 'too late')
    // This transaction writes its event before the fence, and commits after the revocation.
    await old.within(client).append('orders', 'in a transaction')
    for (let times = 0; times < 2; times++) await client.query('set constraints all immediate')
    const fencing = run(fenceAndCopy)
    const isWaiting =
      "select from pg_locks where mode = 'ShareLock' and relation > 0 and not granted"
    await expect.poll(() => sql(from, isWaiting)).not.toEqual([])
    await client.query('commit')
    acknowledged.push('in a transaction')
    await expect(late.query('commit')).rejects.toThrow('permission denied')
    await fencing

    const refused = await Promise.all(forgotten)
    for (const { error } of refused) expect(error).toMatchObject({ code: 'GOETHE_FORBIDDEN' })
    expect(await working).toMatchObject({ code: 'GOETHE_FORBIDDEN' })
    await run(open)
    const moved = await openAcme(to)
    const keys = async (): Promise<string[]> =>
      (await moved.read('orders').toArray()).map((event) => event.text()).sort()
    expect(await keys()).toEqual(expect.arrayContaining(acknowledged))
    for (const { key } of refused) await append(moved, key)
    expect(await keys()).toEqual([...acknowledged, ...refused.map(({ key }) => key)].sort())
    expect(await moved.scheduled('*')).toMatchObject([{ key: 'yearly' }])

    // After a restart, the forgotten instance must not begin an empty log.
    await run(remove)
    await sql(from, 'grant create on database postgres to app')
    await expect(openTenants({ acme: addressOf(from, 'app') })).rejects.toMatchObject({
      code: 'GOETHE_INVALID_STORE',
    })
    // If it is still running, it must not go on in a log that somebody else creates.
    await run(create)
    await expect(append(old, 'lost')).rejects.toMatchObject({ code: 'GOETHE_INVALID_STORE' })
  })

  function run(commands: string): Promise<unknown> {
    const PATH = [folder, postgresPrograms, process.env['PATH']].join(delimiter)
    const env = { ...process.env, PATH, OLD: addressOf(from, 'owner'), NEW: addressOf(to, 'owner') }
    return promisify(execFile)('bash', ['-e', '-c', commands], { cwd: folder, env })
  }
})

function addressOf(server: PostgresServer, role: string): string {
  return server.address.replace('postgres@', `${role}@`)
}

async function begin(server: PostgresServer): Promise<pg.Client> {
  const client = new pg.Client(addressOf(server, 'app'))
  await client.connect()
  onTestFinished(() => client.end())
  await client.query('begin')
  return client
}

async function openAcme(server: PostgresServer): Promise<PostgresLog> {
  const { logs, close } = await openTenants({ acme: addressOf(server, 'app') })
  onTestFinished(close)
  return logs.get('acme')!
}

async function sql(server: PostgresServer, text: string): Promise<unknown[]> {
  const client = new pg.Client(server.address)
  await client.connect()
  try {
    return (await client.query(text)).rows
  } finally {
    await client.end()
  }
}
