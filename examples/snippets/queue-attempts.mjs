// @ts-nocheck
import { EventLog, PermanentError } from 'goethe/core'
import { manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'

const clock = manualClock()
const log = await EventLog.open(new MemoryLevel(), { clock })
const worker = log.consumer('mails', 'mailer')
const send = () => Promise.reject(new Error('The mail server is down'))
const onError = () => undefined
await log.append('mails', { data: {} })

//#region
await log.append('mails', { data: { to: 'lotte', attempts: 2, backoffMs: 60_000 } })

async function handle({ data }, { attempt, nack }) {
  if (!data.to) throw new PermanentError('The mail has no address') // fails without a retry
  try {
    await send(data)
  } catch (error) {
    await nack({ error, delayMs: data.backoffMs, permanent: attempt >= data.attempts })
  }
}
//#endregion
const running = worker.run(handle, { onError })
const attempts = async () =>
  (await log.read('mails/dead-letters').toArray()).map(
    ({ metadata }) => metadata.deadLetter.attempts,
  )
await worker.idle()
console.log(await attempts()) //=> [ 1 ]
clock.advance(60_000)
await worker.idle()
console.log(await attempts()) //=> [ 1, 2 ]
await worker.close()
await running
await log.close()
