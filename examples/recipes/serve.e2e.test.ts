// `goethe/postgres` and `goethe/server` are built apart, so only these tests show that they fit together.
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { PGlite } from '@electric-sql/pglite'
import { openLog } from 'goethe'
import { connect } from 'goethe/client'
import { openPostgresLog } from 'goethe/postgres'
import { serve } from 'goethe/server'
import { connect as connectWeb } from 'goethe/web'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/server/tests-support/temp-folder.js'

test('a program that serves its log prints nothing more, and ends by itself', async () => {
  await using folder = await tempFolder()
  const program = join(import.meta.dirname, 'serve.mjs')
  const printed = await promisify(execFile)(process.execPath, [program], { cwd: folder.path })
  expect(printed).toEqual({ stdout: "{ topics: [ 'orders' ] }\n", stderr: '' })
})

const ports = { http: { port: 0 }, grpc: { port: 0 } }

test('a shared log is refused with the remedy', async () => {
  await using folder = await tempFolder()
  await using log = await openLog(folder.path, { shared: true })
  await expect(serve(log as never, ports)).rejects.toThrow("without 'shared'")
})

test('both clients append, read and consume on PGlite', async () => {
  await using database = await PGlite.create()
  await using log = await openPostgresLog(database)
  await using server = await serve(log, ports)
  await using grpc = connect(`goethe://127.0.0.1:${server.addresses.grpc.port}`)
  await using http = connectWeb(`http://127.0.0.1:${server.addresses.http.port}`)
  await expect(serve(grpc as never, ports)).rejects.toThrow('cannot serve a client')
  for (const [topic, client] of Object.entries({ grpc, http })) {
    await client.append(topic, { type: 'Sold', tags: ['a:1'], data: 'Faust' })
    const [event] = await client.read(topic).toArray()
    expect([event?.type, event?.tags, event?.data]).toEqual(['Sold', ['a:1'], 'Faust'])
    for await (const { ack } of client.consumer(topic, 'billing')) {
      await ack()
      break
    }
    expect(await log.cursors({ topic })).toMatchObject([{ consumer: 'billing', lag: 0 }])
  }
})
