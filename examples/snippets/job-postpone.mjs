// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('videos', 'faust.mov')
const worker = log.consumer('videos', 'captioner')
const url = 'https://captions.example.com'
const fetch = async () => ({ status: 429, ok: false })

//#region
const running = worker.run(async (event, delivery) => {
  const answer = await fetch(url, { method: 'POST', body: event.text(), signal: delivery.signal })
  if (answer.status === 429) return delivery.postpone({ delayMs: 30_000 })
  if (!answer.ok) throw new Error(`The API answered ${answer.status}`)
})
//#endregion
await worker.idle()
const { delayed } = await log.describeConsumer('videos', 'captioner')
console.log(delayed.map(({ attempts }) => attempts)) //=> [ 0 ]
await worker.close()
await running
await log.close()
