// @ts-nocheck
import { EventLog, PermanentError } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('mails', [{ data: {} }, { data: { to: 'lotte' } }])
const send = async ({ to }) => console.log(to) //=> lotte

//#region
async function handle({ data }) {
  if (!data.to) throw new PermanentError('The mail has no address')
  await send(data)
}
//#endregion

const worker = log.consumer('mails', 'mailer')
const running = worker.run(handle, { onError: () => undefined })
await worker.idle()
for await (const { id } of log.read('mails/dead-letters')) {
  console.log(await log.settleDeadLetter('mails/dead-letters', id, 'discard')) //=> true
}
await worker.close()
await running
await log.close()
