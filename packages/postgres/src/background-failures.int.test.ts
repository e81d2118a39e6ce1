import { once } from 'node:events'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { applicationRole } from '../tests-support/administration.js'
import { hasPostgres } from '../tests-support/postgres-server.js'
import { useDatabase } from '../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('work in the background that lacks a right', () => {
  const database = useDatabase()

  async function openWithout(rights: string) {
    const { schema } = await database.open({ holdScheduled: true })
    const { role, pool } = await applicationRole(database, schema)
    await database.pool.query(`revoke ${rights} on all tables in schema ${schema} from ${role}`)
    return await database.open({ schema, createSchema: false }, pool)
  }

  test('emits an error if it cannot append a due event', async () => {
    const log = await openWithout('delete')
    const failure = once(log, 'error')
    await log.schedule('mails', 'due', { key: 'a', delayMs: 0 })
    expect(await failure).toMatchObject([
      { code: 'GOETHE_FORBIDDEN', message: expect.stringContaining('waiting') },
    ])
  })

  test('warns once if nobody listens, and goes on when it gets the right', async () => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    const log = await openWithout('update')
    // The upkeep is part of each call, and reports its own failure.
    for (let calls = 0; calls < 2; calls++) await log.appendDue().catch(() => undefined)
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/background.*permission denied/)]])
    await database.pool.query(`grant update on all tables in schema ${log.schema} to public`)
    await expect(log.appendDue()).resolves.toBeUndefined()
  })

  test('is silent in a process that may only read', async () => {
    const log = await openWithout('insert, update, delete')
    const errors: unknown[] = []
    log.on('error', (error) => errors.push(error))
    await expect(log.appendDue()).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
    await log.close()
    expect(errors).toEqual([])
  })
})
