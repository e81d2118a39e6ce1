// @ts-nocheck: plain JavaScript, which knows no types of events
import { EventLog, decide } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
const visits = { initial: () => 0, evolve: (count) => count + 1 }

//#region
const options = { ...visits, idempotencyKey: 'request-1' }
const visit = () => decide(log, 'visits', options, () => 'cart')
await visit()
console.log((await visit()).repeated) //=> true
//#endregion
