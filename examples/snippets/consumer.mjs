import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

await log.append('mails', ['"Lotte"', '"nobody"', '"Werther"'])
/** @param {unknown} name */
const send = async (name) => {
  if (name === 'nobody') throw new Error('no such address')
  if (name === 'Werther') void mailer.close()
}

//#region
// The log keeps the last 1,000 mails. With `hold`, it also keeps all that the consumer has not finished.
await log.setRetention('mails', { count: 1000 })
// Workers with the same name share the work. Each event goes to one of them, at least once.
const retries = { maxAttempts: 100, deadLetter: 'mails-failed' }
const mailer = log.consumer('mails', 'mailer', { hold: true, ...retries })
await mailer.run(
  // If this throws, the event comes again. After 100 attempts in about an hour, it becomes a dead letter.
  async (event) => send(event.json()),
  { onError: (error, { attempt }) => console.log(attempt, String(error)) },
)
//#endregion
//=> 1 Error: no such address
//=> 2 Error: no such address
await log.close()
