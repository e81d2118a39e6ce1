//#region
import { openLog } from 'goethe'

const log = await openLog('./my-log', { shared: true }) // other processes append to it
const send = console.log // stands for your mail service

await log.setRetention('mails', { count: 1000 })
const worker = log.consumer('mails', 'mailer')
process.once('SIGTERM', () => void worker.close({ timeoutMs: 20_000 }))
//#endregion
await log.append('mails', { data: 'Lotte' })
void worker.idle().then(() => process.emit('SIGTERM'))
//#region

await worker.run(({ data }) => send(data), { concurrency: 10 }) // until the worker has stopped
await log.close()
//#endregion
//=> Lotte
