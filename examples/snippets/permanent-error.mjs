import { EventLog, PermanentError } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('mails', '"nobody"')
const onError = () => undefined

//#region
const retries = { maxAttempts: 100, deadLetter: 'unsent' }
const sender = log.consumer(['mails', 'texts'], 'sender', { hold: true, ...retries })
const running = sender.run(() => Promise.reject(new PermanentError('no such address')), { onError })
await sender.idle()
console.log((await log.describeConsumer(['mails', 'texts'], 'sender')).instances) //=> 1
for await (const { id } of log.read('unsent')) {
  console.log(await log.settleDeadLetter('unsent', id, 'discard')) //=> true
}
//#endregion
await sender.close()
await running
