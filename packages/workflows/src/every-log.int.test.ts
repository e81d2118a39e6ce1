import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useBareDatabase } from '../../postgres/tests-support/test-database.js'
import { behindServer, inDirectory } from '../tests-support/logs.js'
import { inReusedSchema } from '../tests-support/reused-schema.js'
import { testWorkflows } from '../tests-support/suite/all.js'
import { UnknownRunError, workflows } from './index.js'

describe('in a directory', () => {
  testWorkflows(inDirectory)
})
describe('behind a server', () => {
  testWorkflows(behindServer)
})

describe.skipIf(!hasPostgres)('in PostgreSQL', () => {
  const database = useBareDatabase()
  testWorkflows(inReusedSchema(database))

  test('a run starts with the COMMIT of a transaction, which a used id does not fail', async () => {
    const log = await database.open({ clock: manualClock() })
    const flows = workflows(log, { echo: (_run, input: number) => input })
    await using worker = await flows.work()
    const client = await database.newPool().connect()
    for (const [id, input, end] of [
      ['a', 1, 'rollback'],
      ['b', 2, 'commit'],
      ['b', 3, 'commit'],
    ] as const) {
      await client.query('begin')
      await flows.startWithin(client, 'echo', id, input)
      await client.query(end)
      await worker.idle()
    }
    client.release()
    await expect(flows.result('a')).rejects.toThrow(UnknownRunError)
    expect(await flows.result('b')).toBe(2)
  })

  test("after: 'start' begins at the transaction that has started a run", async () => {
    const log = await database.open({ clock: manualClock() })
    const tags = ['order:1']
    const flows = workflows(
      log,
      { collect: async (run) => (await run.waitFor('paid', { tags }, { after: 'start' })).data },
      { watch: ['payments'] },
    )
    await log.append('payments', { type: 'Paid', tags, data: 'old' })
    const client = await database.newPool().connect()
    await client.query('begin')
    await flows.startWithin(client, 'collect', 'r')
    await client.query('commit')
    client.release()
    await log.append('payments', { type: 'Paid', tags, data: 'new' })
    await using worker = await flows.work()
    await worker.idle()
    expect(await flows.describe('r')).toMatchObject({ result: 'new' })
  })
})
