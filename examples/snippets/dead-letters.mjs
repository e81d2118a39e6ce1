import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('mails', '"nobody"')
const mailer = log.consumer('mails', 'mailer', { maxAttempts: 1 })
for await (const delivery of mailer) {
  await delivery.nack({ error: 'no such address' })
  break
}

//#region
for await (const event of log.read('mails/dead-letters')) {
  const { topic, consumer, error } = event.metadata?.deadLetter ?? {}
  console.log(`${consumer} failed on an event of ${topic}: ${error}`)
  //=> mailer failed on an event of mails: no such address
}

// When the cause is gone, the same consumer handles them again, and nobody else.
const { count } = await log.replayDeadLetters('mails/dead-letters')
console.log(count) //=> 1
//#endregion
