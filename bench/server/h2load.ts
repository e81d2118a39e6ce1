/** Sends requests with `h2load`, which takes much less of the machine than a client in JavaScript. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { mustEqual } from '../src/measure'
import { runCommand } from '../src/run-command'
import type { Run } from '../src/scenario'

export interface Requests {
  url: string
  flags: readonly string[]
  body?: Uint8Array
}

/** Unary gRPC calls on one connection, with 100 in flight. */
export function grpcCalls(port: number, path: string, message: Uint8Array): Requests {
  const body = Buffer.concat([Buffer.alloc(5), message])
  body.writeUInt32BE(message.length, 1)
  const flags = ['-c1', '-m100', '-H', 'content-type: application/grpc', '-H', 'te: trailers']
  return { url: `http://127.0.0.1:${port}${path}`, flags, body }
}

/** Sends the requests twice, the first time as a warm-up. */
export async function h2load(
  { url, flags, body }: Requests,
  { directory, scale }: Run,
): Promise<{ rate: number; total: number }> {
  const count = scale.events(30_000)
  const file = join(directory, '.request')
  if (body !== undefined) await writeFile(file, body)
  const send = (): Promise<string> =>
    runCommand('h2load', [`-n${count}`, ...flags, ...(body === undefined ? [] : ['-d', file]), url])
  await send()
  const report = await send()
  mustEqual('Successful requests', Number(/(\d+) 2xx/.exec(report)?.[1]), count)
  return { rate: Number(/([\d.]+) req\/s/.exec(report)?.[1]), total: 2 * count }
}
