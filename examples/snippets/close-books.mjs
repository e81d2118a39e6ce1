// @ts-nocheck: plain JavaScript, which knows no types of events
import { EventLog, decide, fold } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
const account = {
  skipTrimmed: true,
  initial: () => 0,
  evolve: (balance, { type, data }) => (type === 'BooksClosed' ? data : balance + data),
}
await log.append('account-7', { type: 'Booked', data: 100 })
await log.append('account-7', { type: 'Booked', data: -30 })

const close = (balance) => ({ type: 'BooksClosed', data: balance })
const { receipt } = await decide(log, 'account-7', account, close)
await log.trim('account-7', { before: receipt.firstId })
console.log((await fold(log, 'account-7', account)).state) //=> 70
//#endregion
