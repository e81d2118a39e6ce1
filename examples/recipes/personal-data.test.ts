import { readFileSync } from 'node:fs'
import { EventLog } from 'goethe/core'
import { withSchemas } from 'goethe/schemas'
import type BetterSqlite3 from 'better-sqlite3'
import Database from 'libsql'
import { MemoryLevel } from 'memory-level'
import type { ClientBase } from 'pg'
import { beforeEach, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { type Query, postgres, sqlite } from './databases.js'
import { decrypt, encrypt, erase } from './personal-data.js'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

let log: EventLog
let query: Query

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  // It has the interface of better-sqlite3, and needs no compiler.
  const database = new Database(':memory:')
  query = sqlite(database as unknown as BetterSqlite3.Database)
  database.exec(readFileSync(new URL('personal-data.sql', import.meta.url), 'utf8'))
  return async () => {
    await log.close()
    database.close()
  }
})

describe('data about a person', () => {
  const address = { street: 'Frauenplan 1' }

  const Moved = z.object({ person: z.string(), encrypted: z.string() })
  const typed = () => withSchemas(log, { Moved })

  beforeEach(async () => {
    await typed().append('moves', { type: 'Moved', data: await encrypt(query, 'p-1', address) })
    await log.append('moves', { type: 'Moved', data: await encrypt(query, 'p-2', address) })
  })

  const read = async () => {
    const events = await typed().read('moves').toArray()
    return Promise.all(events.map(({ data }) => decrypt(query, data)))
  }

  test('it is not readable in the log', async () => {
    const [event] = await log.read('moves').toArray()
    expect(event?.text()).not.toContain('Frauenplan')
  })

  test('it is readable with the key of the person', async () => {
    expect(await read()).toEqual([address, address])
  })

  test('it is unreadable after its key was deleted, and the data of others is not', async () => {
    await erase(query, 'p-1')
    expect(await read()).toEqual([undefined, address])
  })

  test('a missing key is an error, until the person is erased', async () => {
    await query('DELETE FROM person_keys WHERE person = $1', ['p-1'])
    await expect(read()).rejects.toThrow('key of person p-1 is missing')
    await erase(query, 'p-1')
    expect(await read()).toEqual([undefined, address])
  })

  test('a person who was erased gets no new key', async () => {
    await erase(query, 'p-1')
    await expect(encrypt(query, 'p-1', address)).rejects.toThrow('person p-1 is erased')
  })
})

test('postgres() passes on the values, and returns the rows', async () => {
  const client = {
    query: async (sql: string, values?: unknown[]) => ({ rows: [{ sql, values }] }),
  }
  const query = postgres(client as unknown as ClientBase)
  expect(await query('SELECT $1', [1])).toEqual([{ sql: 'SELECT $1', values: [1] }])
})
