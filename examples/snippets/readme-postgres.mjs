// @ts-nocheck
//#region
import { openPostgresLog } from 'goethe/postgres'
import { workflows } from 'goethe/workflows'

const log = await openPostgresLog(process.env.DATABASE_URL)

// A workflow. After a crash, any process continues it from its last finished step.
async function book(run, guest) {
  const seat = await run.step('assign', () => '12A')
  await run.sleep('wait', 100) // or for three days
  return `${guest} has ${seat}`
}
const flows = workflows(log, { book })
const worker = await flows.work()

await flows.start('book', 'booking-1', 'Lotte')
console.log(await flows.result('booking-1')) //=> Lotte has 12A
await worker.close()
await log.close()
//#endregion
