// @ts-nocheck
import { EventLog } from 'goethe/core'
import { Projection, levelStore } from 'goethe/projections'
import { MemoryLevel } from 'memory-level'

//#region
const database = new MemoryLevel()
const log = await EventLog.open(database)
await log.append('sales', [{ data: { cents: 100 } }, { data: { cents: 250 } }])

// One atomic batch writes the total and the position.
const totals = levelStore(database, 'totals')
const projection = new Projection(log, 'sales', {
  store: totals,
  async apply(events, transaction) {
    let total = (await transaction.get('all')) ?? 0
    for (const event of events) total += event.data.cents
    transaction.put('all', total)
  },
})
await projection.catchUp()
console.log(await totals.get('all')) //=> 350
//#endregion
