// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const database = new MemoryLevel()
const log = await EventLog.open(database)
await log.append('sales', [{ data: { cents: 100 } }, { data: { cents: 250 } }])

//#region
const totals = database.sublevel('totals', { valueEncoding: 'json' })
const cursor = log.cursor('sales', 'totals')
for await (const event of cursor.read()) {
  const { cents } = event.data
  const value = Number((await totals.get('all')) ?? 0) + cents
  await cursor.commit(event, {
    operations: [{ type: 'put', sublevel: totals, key: 'all', value }],
  })
}
console.log(await totals.get('all')) //=> 350
//#endregion
