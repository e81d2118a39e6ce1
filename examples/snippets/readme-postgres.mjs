// @ts-nocheck
//#region
import { decide, openPostgresLog } from 'goethe/postgres'
import { workflows } from 'goethe/workflows'

const log = await openPostgresLog(process.env.DATABASE_URL)

// A command. One guest gets the seat, however many try at once.
const tags = ['seat:12A']
const seat = { match: { tags }, initial: () => 'free', evolve: () => 'taken' }
const booked = { type: 'Booked', tags, data: { guest: 'Lotte' } }
await decide(log, 'bookings', seat, (state) => (state === 'free' ? booked : []))

// A workflow. After a crash, any process continues it from its last finished step.
async function ticket(run, number) {
  const { data } = await run.waitFor('booking', { tags: [`seat:${number}`] }) // even for days
  return run.step('print', () => `${data.guest} has ${number}`)
}
const flows = workflows(log, { ticket }, { watch: ['bookings'] })
const worker = await flows.work()
console.log(await flows.run('ticket', 'ticket-12A', '12A')) //=> Lotte has 12A
await worker.close()
await log.close()
//#endregion
