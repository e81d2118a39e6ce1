// @ts-nocheck
import { EventLog } from 'goethe/core'
import { workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
const staff = { pageAfter: (last) => [1, 2, 3].filter((id) => id > last).slice(0, 2) }
const paid = new Map()
const bank = { pay: (id, { key }) => void paid.set(key, id) }

//#region
async function payroll(run, { last = 0, unpaid = [] }) {
  const ids = await run.step('page', () => staff.pageAfter(last), { maxAttempts: 12 })
  if (ids.length === 0) return { unpaid }
  for (const id of ids) {
    try {
      await run.step(`pay-${id}`, ({ key }) => bank.pay(id, { key }), { maxAttempts: 12 })
    } catch (error) {
      if (error.name === 'Cancelled') throw error
      unpaid.push(id)
    }
  }
  return run.continueWith({ last: ids.at(-1), unpaid })
}
//#endregion

const flows = workflows(log, { payroll })
const worker = await flows.work()
console.log(await flows.run('payroll', 'payroll-may', {})) //=> { unpaid: [] }
console.log([...paid.values()]) //=> [ 1, 2, 3 ]
await worker.close()
await log.close()
