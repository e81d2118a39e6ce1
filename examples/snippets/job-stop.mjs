// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('videos', 'faust.mov')
const worker = log.consumer('videos', 'encoder')
const handle = () => process.emit('SIGTERM')

//#region
process.on('SIGTERM', () => void worker.close({ timeoutMs: 20_000 }))
await worker.run(handle) // resolves when the worker has stopped
await log.close()
//#endregion
