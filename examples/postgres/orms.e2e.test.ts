// The three libraries have 70 MB, so the workspace does not install them. This test does that in a folder of its own.
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { openPostgresLog } from 'goethe/postgres'
import { Client } from 'pg'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import {
  PostgresServer,
  copyTemplate,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { installExample, installMs } from './tests-support/own-project.js'

describe.skipIf(!hasPostgres)('an order in one transaction', () => {
  let cwd: string

  beforeAll(async () => {
    const folder = await tempFolder()
    cwd = folder.path
    await installExample('orms', cwd)
    return () => folder[Symbol.asyncDispose]()
  }, installMs)

  test.each(['TypeORM', 'Sequelize', 'MikroORM'])(
    'with %s takes effect once, and the program survives a restart of the database',
    async (library) => {
      await using server = await PostgresServer.start([], copyTemplate)
      const connect = async (): Promise<Client> => {
        const client = new Client(server.address).on('error', () => {})
        await client.connect()
        onTestFinished(() => client.end())
        return client
      }
      // Each of these characters would break a statement that had the event in its text.
      const item = `${library}'s "Faust" \\ ? $1 :name ü`
      const other = await connect()
      await other.query('create table stock as select $1::text as item, 5 as count', [item])

      const env = { ...process.env, DATABASE_URL: server.address }
      const program = spawn(process.execPath, ['main.ts', library], { cwd, env })
      onTestFinished(() => void program.kill('SIGKILL'))
      let errors = ''
      program.stderr.on('data', (text) => (errors += text))
      const lines = createInterface(program.stdout)[Symbol.asyncIterator]()
      async function place(order: string): Promise<string> {
        program.stdin.write(`${JSON.stringify([order, item])}\n`)
        for (;;) {
          const { done, value } = await lines.next()
          if (done) throw new Error(`The program has ended: ${errors}`)
          // The libraries print their own messages too.
          if (value.startsWith('=> ')) return value.slice(3)
        }
      }

      expect(await place('order-1')).toBe('placed order-1')
      expect(await place('order-1')).toBe('GOETHE_CONFLICT')

      await other.query('begin; lock table stock')
      const interrupted = place('order-2')
      const waiting = 'select from pg_locks where not granted'
      await expect.poll(async () => (await other.query(waiting)).rowCount).toBe(1)
      await server.stop('crash')
      await server.resume()
      expect(await interrupted).toBe('failed')
      expect(await place('order-2')).toBe('placed order-2')

      expect((await (await connect()).query('select count from stock')).rows).toEqual([
        { count: 3 },
      ])
      await using log = await openPostgresLog(server.address)
      expect((await log.read('*').toArray()).map(({ data }) => data)).toEqual([
        { order: 'order-1' },
        { item },
        { order: 'order-2' },
        { item },
      ])
    },
  )
})
