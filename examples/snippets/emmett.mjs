import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
import { CommandHandler } from '@event-driven-io/emmett'
import { getGoetheEventStore } from 'goethe/emmett'

const eventStore = getGoetheEventStore(log)
const handle = CommandHandler({
  initialState: () => ({ copies: 0, isSent: false }),
  evolve: (order, { type, data }) =>
    type === 'OrderSent'
      ? { ...order, isSent: true }
      : { ...order, copies: order.copies + Number(data.copies) },
})

// Each command loads the order, decides, and appends on the condition that the order did not change.
await handle(eventStore, 'order-17', () => ({ type: 'ItemAdded', data: { copies: 2 } }))
const { newState } = await handle(eventStore, 'order-17', ({ isSent }) =>
  isSent ? [] : { type: 'OrderSent', data: {} },
)
console.log(newState) //=> { copies: 2, isSent: true }

// The stream is a topic like any other.
console.log((await log.describe('order-17')).count) //=> 2
//#endregion
