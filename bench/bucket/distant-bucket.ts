/** MinIO behind a proxy that delays each request, and counts the bytes that each prefix gets. */
import { once } from 'node:events'
import { Agent, createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { type Minio, startMinio } from '../../packages/bucket/tests-support/minio.js'
import { program } from './programs'

export type Place = ReturnType<Minio['place']>

const delayMs = 50
/** Tells the processes of the contestants where the bucket is. */
const variable = 'GOETHE_BENCH_BUCKET'

export async function serveBucket(directory: string): Promise<() => Promise<void>> {
  const minio = await startMinio(await program('minio'), join(directory, 'minio'))
  const uploaded = new Map<string, number>()
  const agent = new Agent({ keepAlive: true })
  const proxy = createServer((asked, answer) => {
    const { method, url: path = '', headers } = asked
    const [, bucket, prefix = ''] = path.split('/')
    if (bucket === 'uploaded') return void answer.end(String(uploaded.get(prefix) ?? 0))
    const forward = (): void => {
      const target = { host: '127.0.0.1', port: minio.port, agent, method, path, headers }
      const sent = request(target, (got) => {
        // MinIO drops the connection after it has refused a write.
        if (got.statusCode === 412) sent.shouldKeepAlive = false
        got.pipe(answer.writeHead(got.statusCode!, got.headers))
      })
      asked.on('data', ({ length }: Buffer) =>
        uploaded.set(prefix, (uploaded.get(prefix) ?? 0) + length),
      )
      asked.pipe(sent.on('error', () => answer.destroy()))
    }
    setTimeout(forward, delayMs)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const endpoint = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
  process.env[variable] = JSON.stringify({ ...minio.place(''), endpoint })
  return async () => {
    proxy.close().closeAllConnections()
    agent.destroy()
    await minio[Symbol.asyncDispose]()
  }
}

export function placeOf(prefix: string): Place {
  const place = JSON.parse(process.env[variable]!) as Place
  return { ...place, url: place.url + prefix }
}

export async function uploadedBytes(prefix: string): Promise<number> {
  return Number(await (await fetch(`${placeOf('').endpoint}/uploaded/${prefix}`)).text())
}
