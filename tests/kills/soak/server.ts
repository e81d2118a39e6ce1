/** The process that is measured. Besides the server, it has readers of its own that wait for the whole run. */
import { randomBytes } from 'node:crypto'
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { serve } from '@goethe/server'
import { openLog } from '@goethe/store'
import { endWithParent } from '../processes.js'
import { report } from './reports.js'

export async function serveDirectory(directory: string): Promise<void> {
  endWithParent()
  const log = await openLog(directory, { durability: 'os', retentionIntervalMs: 1000 })
  let appendedMb = 0
  log.on('commit', ({ bytes }) => (appendedMb += bytes / 1e6))
  log.on('error', (error) => {
    console.error(error)
    process.exit(1)
  })
  for (let count = 0; count < 2000; count++) await log.append('mails', randomBytes(10_000))
  await log.setRetention('samples', { count: 20_000 })
  for (const topics of ['mails', '*']) await log.read(topics).batches().next()
  await log.cursor('mails', 'mailer').read().batches().next()

  const { addresses } = await serve(log, { grpc: { port: 0 }, http: { port: 0 } })
  const grpc = `goethe://127.0.0.1:${addresses.grpc!.port}`
  report({ type: 'ready', addresses: { grpc, http: `http://127.0.0.1:${addresses.http!.port}` } })

  setFlagsFromString('--expose-gc')
  const collectGarbage = runInNewContext('gc') as () => void
  for (; ; await sleep(2000)) {
    collectGarbage()
    const { heapUsed, arrayBuffers } = process.memoryUsage()
    const usage = {
      heapMb: heapUsed / 1e6,
      buffersMb: arrayBuffers / 1e6,
      descriptors: readdirSync('/dev/fd').length,
      diskMb: bytesIn(directory) / 1e6,
    }
    report({ type: 'usage', usage, appendedMb })
  }
}

function bytesIn(directory: string): number {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' }).reduce(
    (sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  )
}
