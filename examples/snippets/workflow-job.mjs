// @ts-nocheck
import { createServer } from 'node:http'
import { EventLog } from 'goethe/core'
import { workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

async function transcode(file, { onPercent }) {
  onPercent(100)
  return file.replace('.mov', '.mp4')
}

//#region
const encode = (run, file) =>
  run.step('encode', ({ progress, signal }) => transcode(file, { onPercent: progress, signal }))

const flows = workflows(log, { encode })
const worker = await flows.work({ limit: { name: 'encoder', concurrency: 4 } })

async function showProgress(id, response) {
  const left = new AbortController()
  response.on('close', () => left.abort())
  response.setHeader('content-type', 'text/event-stream').setHeader('x-accel-buffering', 'no')
  try {
    for await (const { state, progress, result } of flows.follow(id, { signal: left.signal })) {
      response.write(`data: ${JSON.stringify({ state, progress, result })}\n\n`)
    }
  } catch (error) {
    if (!response.headersSent) response.statusCode = error.name === 'UnknownRunError' ? 404 : 500
  }
  response.end()
}
//#endregion

const server = createServer(({ url }, response) => void showProgress(url.slice(1), response))
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
const address = `http://127.0.0.1:${server.address().port}`
await flows.start('encode', 'film', 'faust.mov')
const lines = (await (await fetch(`${address}/film`)).text()).trim().split('\n')
console.log(lines.at(-1)) //=> data: {"state":"completed","progress":100,"result":"faust.mp4"}
console.log((await fetch(`${address}/other`)).status) //=> 404
server.closeAllConnections()
server.close()
await worker.close({ timeoutMs: 10_000 })
await log.close()
