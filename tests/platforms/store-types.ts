// Strict TypeScript accepts each store and its sublevels. This program is only compiled.
import { EventLog, openLog } from 'goethe'
import { levelStore } from 'goethe/projections'
import { Level } from 'level'
import { ManyLevelGuest } from 'many-level'
import { MemoryLevel } from 'memory-level'
import { RaveLevel } from 'rave-level'
import { SqliteLevel } from 'sqlite-level'

await EventLog.open(new MemoryLevel())
await EventLog.open(new RaveLevel('data'), { soleWriter: true })
await EventLog.open(new ManyLevelGuest(), { soleWriter: true })
await EventLog.open(new SqliteLevel({ filename: 'log.db' }), { soleWriter: true })
await openLog(new URL('data', import.meta.url))

const database = new Level<string, number>('data', { valueEncoding: 'json' })
await EventLog.open(database)
levelStore(database, 'counts')
const log = await EventLog.open(database.sublevel('log'))
const cursor = log.cursor('orders', 'counter')
for await (const event of cursor.read()) {
  const sublevel = database.sublevel('counts')
  await cursor.commit(event, { operations: [{ type: 'del', sublevel, key: 'all' }] })
}

// @ts-expect-error A Map is no store.
await EventLog.open(new Map())
