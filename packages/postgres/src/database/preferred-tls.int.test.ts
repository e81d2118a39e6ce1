import { chmod, chown, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Pool } from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { TestAuthority } from '../../../server/tests-support/certificates.js'
import {
  PostgresServer,
  copyTemplate,
  hasPostgres,
  serverUser,
} from '../../tests-support/postgres-server.js'
import { createPool, openPostgresLog } from '../index.js'
import { probe } from './probe.js'

const ownTls = 'select ssl::text from pg_stat_ssl where pid = pg_backend_pid()'

/** How the probe and eight concurrent callers of a pool of two have connected. */
async function usesTls(address: string): Promise<string[]> {
  const pool = await createPool(address, { connectionsMax: 2 })
  onTestFinished(() => pool.end())
  const results = await Promise.all(Array.from({ length: 8 }, () => (pool as Pool).query(ownTls)))
  const probed = await probe(pool, async ({ query }) => (await query(ownTls))[0]!['ssl']!)
  return [...new Set([probed, ...results.map(({ rows }) => rows[0].ssl)])]
}

describe.skipIf(!hasPostgres)('an address without sslmode', () => {
  let server: PostgresServer
  let admin: Pool
  const addressOf = (user: string): string => server.address.replace('postgres@', `${user}@`)

  beforeAll(async () => {
    server = await PostgresServer.start(['ssl=on'], async (folder) => {
      await copyTemplate(folder)
      const { cert, key } = await (await TestAuthority.create(folder)).sign('other-name')
      const rules =
        'hostnossl all plain all trust\nhost all plain all reject\nhost all postgres all trust\nhostssl all all all trust'
      const files = { 'server.crt': cert, 'server.key': key, 'pg_hba.conf': rules }
      const { uid = -1, gid = -1 } = serverUser()
      for (const [name, text] of Object.entries(files)) {
        await writeFile(join(folder, name), text)
        await chmod(join(folder, name), 0o600)
        await chown(join(folder, name), uid, gid)
      }
    })
    admin = new Pool({ connectionString: server.address })
    await admin.query('create role plain login')
  })
  afterAll(async () => {
    await admin.end()
    await server[Symbol.asyncDispose]()
  })

  test('uses TLS if the server offers it, whatever its certificate is', async () => {
    expect(await usesTls(server.address)).toEqual(['true'])
  })

  test('uses TLS for LISTEN too', async () => {
    await using log = await openPostgresLog(admin, { listen: server.address })
    const next = log.read('a', { follow: true, limit: 1 }).toArray()
    const text =
      "select ssl from pg_stat_ssl join pg_stat_activity using (pid) where query like 'listen %'"
    await expect
      .poll(async () => (await admin.query(text)).rows, { timeout: 20_000 })
      .toEqual([{ ssl: true }])
    await log.append('a', 'x')
    await next
  })

  test('uses plain text if the server has no TLS', async () => {
    await using other = await PostgresServer.start([], copyTemplate)
    const pool = await createPool(other.address, { connectionsMax: 2 })
    await Promise.all(Array.from({ length: 8 }, () => (pool as Pool).query('select')))
    expect(await probe(pool, ({ query }) => query(ownTls))).toEqual([{ ssl: 'false' }])
    await pool.end()
  })

  test('uses plain text if the server refuses TLS for this role', async () => {
    expect(await usesTls(addressOf('plain'))).toEqual(['false'])
  })

  test('names the cause of a failed login, and not that of its second attempt', async () => {
    await expect(openPostgresLog(addressOf('nobody'))).rejects.toThrow(/"nobody" does not exist/)
  })

  test('leaves the choice to the address or to PGSSLMODE if they make one', async () => {
    expect(await usesTls(`${server.address}?sslmode=disable`)).toEqual(['false'])
    await expect(openPostgresLog(`${server.address}?sslmode=verify-full`)).rejects.toThrow(
      /certificate/,
    )
    vi.stubEnv('PGSSLMODE', 'verify-full')
    onTestFinished(() => void vi.unstubAllEnvs())
    await expect(openPostgresLog(server.address)).rejects.toThrow(/certificate/)
  })
})
