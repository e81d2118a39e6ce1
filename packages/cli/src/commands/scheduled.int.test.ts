import { join } from 'node:path'
import { openStore } from '@goethe/server/store'
import { beforeEach, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  await using log = await openStore(data, { holdScheduled: true })
  const expired = { type: 'Expired', data: { order: 17 } }
  await log.schedule('orders', expired, { key: 'expire', at: new Date('2400-01-01'), unless: {} })
  await log.schedule('mails', 'late', { key: 'overdue', at: new Date(0) })
  return remove
})

const goethe = (...args: string[]) => runGoethe([...args, '--data', data])
const keys = async (...args: string[]) =>
  jsonLines((await goethe('scheduled', ...args, '--json')).stdout).map(({ key }) => key)

test('lists the scheduled events, and leaves an overdue one in its directory', async () => {
  const { stdout, stderr } = await goethe('scheduled', '--text', '--limit', '1')
  expect(stdout).toMatch(
    /^DUE +TOPIC +KEY +TYPE +UNLESS +REPEATS +PAYLOAD\n.* mails +overdue +no +no +late\n$/,
  )
  expect(stderr).toContain('More events are scheduled')
  expect([await keys(), await keys('orders')]).toEqual([['overdue', 'expire'], ['expire']])
})

test('removes one event, or all with their topic', async () => {
  expect(await goethe('scheduled', 'orders', '--remove')).toMatchObject({ code: 2 })
  expect(await goethe('scheduled', 'orders', '--key', 'expire', '--remove')).toMatchObject({
    code: 0,
  })
  expect(await keys()).toEqual(['overdue'])
  expect((await goethe('delete', 'mails', '--yes')).stderr).toContain('the scheduled events')
  expect(await keys()).toEqual([])
})

test('runs one event now, and no other', async () => {
  const run = (...more: string[]) =>
    goethe('scheduled', 'orders', '--key', 'expire', '--run', ...more)
  expect(await run('--remove')).toMatchObject({ code: 2 })
  expect(jsonLines((await run('--json')).stdout)).toMatchObject([{ outcome: 'appended' }])
  expect((await run()).stderr).toContain('No scheduled event has the key expire')
  expect(await keys()).toEqual(['overdue'])
})

test('lists more events than one page has, up to the limit', async () => {
  const all = Array.from({ length: 1003 }, (_, at) => String(at))
  {
    await using log = await openStore(data, { holdScheduled: true })
    const at = new Date('2400-01-01')
    await log.append('many', [], { schedule: all.map((key) => ({ key, event: 'x', at })) })
  }
  expect(await keys('many')).toEqual(all)
  expect(await keys('many', '--limit', '1001')).toEqual(all.slice(0, 1001))
})
