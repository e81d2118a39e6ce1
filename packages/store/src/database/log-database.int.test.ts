import { EventLog } from '@goethe/core'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { logDatabase } from '../index.js'

it('the log notices a large block that was damaged before the store got it', async () => {
  await using folder = await tempFolder()
  const database = logDatabase(folder.path)
  await using log = await EventLog.open(database)
  await log.append('orders', new Uint8Array(100_000))
  expect(await log.read('orders').toArray()).toHaveLength(1)
  const [key, value] = (
    await database.iterator({ gte: Buffer.from('!events!'), limit: 1 }).all()
  )[0]!
  value[5000] = 1
  await database.put(key, value)
  await expect(log.read('orders').toArray()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})

it('a hook sees what the log writes', async () => {
  await using folder = await tempFolder()
  const database = logDatabase(folder.path)
  await using log = await EventLog.open(database)
  const keys: string[] = []
  database.hooks.prewrite.add(({ key }) => void keys.push(Buffer.from(key).toString()))
  await log.append('orders', 'Faust')
  expect(keys).toContain('!topics!orders')
})

it('a loop of appends without a sync lets timers run', async () => {
  await using folder = await tempFolder()
  await using log = await EventLog.open(logDatabase(folder.path), { durability: 'os' })
  await log.append('orders', 'Faust')
  let hasRun = false
  setImmediate(() => (hasRun = true))
  for (let at = 0; at < 5; at++) {
    // Work of the program, which keeps the thread busy.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 6)
    await log.append('orders', 'Faust')
  }
  expect(hasRun).toBe(true)
})
