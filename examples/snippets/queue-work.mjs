// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
const sent = []
const send = ({ to }) => sent.push(to)

//#region
await log.setRetention('mails', { count: 1000 })
const worker = log.consumer('mails', 'mailer')
const running = worker.run(({ data }) => send(data), { concurrency: 10 })

await log.append('mails', { data: { to: 'lotte' } })
await log.append('mails', [{ data: { to: 'werther' } }, { data: { to: 'albert' } }]) // in bulk
//#endregion
await worker.idle()
console.log(sent.join()) //=> lotte,werther,albert
await worker.close()
await running
await log.close()
