// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
const worker = log.consumer('videos', 'encoder')
const encoded = []
const encode = async (file) => encoded.push(file)
await log.append('videos', { data: 'egmont.mov' })

//#region
await log.append('videos', { data: 'faust.mov', tags: ['job:17'] })
await log.redact('videos', { match: { tags: ['job:17'] }, reason: 'Cancelled', keepTags: [] })

const running = worker.run(({ data }) => encode(data))
//#endregion
await worker.idle()
console.log(encoded) //=> [ 'egmont.mov' ]
await worker.close()
await running
await log.close()
