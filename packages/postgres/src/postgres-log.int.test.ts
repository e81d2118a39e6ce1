import { Readable } from 'node:stream'
import { GoetheError } from '@goethe/core/internal/basics'
import { describe, expect, test } from 'vitest'
import { throwingListenerTests } from '../../core/tests-support/throwing-listeners.js'
import { hasPostgres } from '../tests-support/postgres-server.js'
import { useDatabase } from '../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('a log in PostgreSQL', () => {
  const database = useDatabase()

  throwingListenerTests(() => database.open())

  test('is not writable on a read-only connection', async () => {
    const log = await database.open()
    const pool = database.newPool({ options: '-c default_transaction_read_only=on' })
    const reader = await database.open({ schema: log.schema }, pool)
    expect([(await log.status()).writable, (await reader.status()).writable]).toEqual([true, false])
  })

  test('is not writable until an import is complete', async () => {
    const [source, log] = [await database.open(), await database.open()]
    await source.append('a', 'one')
    const chunks: Uint8Array[] = []
    await source.exportTo(new WritableStream({ write: (chunk) => void chunks.push(chunk.slice()) }))
    const whole = Buffer.concat(chunks)
    await expect(log.importFrom(Readable.from([whole.subarray(0, -1)]))).rejects.toBeInstanceOf(
      GoetheError,
    )
    expect((await log.status()).writable).toBe(false)
    await log.importFrom(Readable.from([whole]))
    expect((await log.status()).writable).toBe(true)
  })

  test('counts the erasures that any process has left unfinished', async () => {
    const log = await database.open()
    await log.append('a', 'one')
    const request = JSON.stringify({ name: 'left', topics: { topic: 'a' } })
    await database.pool.query(`select ${log.schema}.begin_erasure($1)`, [request])
    expect((await log.status()).pendingErasures).toBe(1)
    await log.waitForErasure()
    expect((await log.status()).pendingErasures).toBe(0)
  })
})
