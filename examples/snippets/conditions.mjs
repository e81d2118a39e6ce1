import { EventLog, isGoetheError } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
// Append only if the topic is as expected: empty, or with this sequence as its last.
await log.append('account-7', JSON.stringify({ opened: true }), { expect: 'empty' })
await log.append('account-7', JSON.stringify({ deposited: 50 }), { expect: 1 })
try {
  await log.append('account-7', JSON.stringify({ withdrawn: 50 }), { expect: 1 })
} catch (error) {
  if (!isGoetheError(error, 'GOETHE_CONFLICT')) throw error
  console.log('somebody was faster, at event', error.details.lastSequence) //=> somebody was faster, at event 2
}

// Retry safely: the log appends each producer sequence only once.
const producer = { id: 'till-3', sequence: 1 }
await log.append('sales', JSON.stringify({ cents: 350 }), { producer })
const retried = await log.append('sales', JSON.stringify({ cents: 350 }), { producer })
console.log(retried.repeated, retried.lastSequence) //=> true 1
//#endregion
