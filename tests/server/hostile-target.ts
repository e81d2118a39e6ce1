/** A server under attack, and a well-behaved client that uses it at the same time. */
import { readFile } from 'node:fs/promises'
import { type IncomingMessage, get } from 'node:http'
import { type Socket, connect as connectSocket } from 'node:net'
import { once } from 'node:events'
import { text as readText } from 'node:stream/consumers'
import { type Client, connect } from '@goethe/client'
import { expect } from 'vitest'
import { bundledMain } from '../../packages/cli/tests-support/goethe-process.js'
import {
  type ServerProcess,
  type ServerProcessOptions,
  startServerProcess,
} from './server-process.js'

const mebibyte = 1024 * 1024

export interface HostileTargetOptions extends ServerProcessOptions {
  /** The process must never have used more memory than this. */
  residentMebibytesMax: number
  /** The token of the well-behaved client. */
  token?: string
}

export class HostileTarget implements AsyncDisposable {
  readonly server: ServerProcess
  readonly client: Client
  readonly #residentBytesMax: number
  #appended = 0

  private constructor(server: ServerProcess, client: Client, residentBytesMax: number) {
    this.server = server
    this.client = client
    this.#residentBytesMax = residentBytesMax
  }

  static async start({
    residentMebibytesMax,
    token,
    args = [],
    ...options
  }: HostileTargetOptions): Promise<HostileTarget> {
    const common = ['--disk-reserve-bytes', '0', '--durability', 'os']
    // The limits of memory are for the program as users run it.
    const server = await startServerProcess({
      ...options,
      main: bundledMain,
      args: [...common, ...args],
    })
    const client = connect(server.address, token === undefined ? {} : { token })
    return new HostileTarget(server, client, residentMebibytesMax * mebibyte)
  }

  /**
   * Opens a connection to one of the ports, for arbitrary bytes. Ignores its errors, which are
   * expected.
   */
  async socket(port: 'grpc' | 'http'): Promise<Socket> {
    const socket = connectSocket(this.server[port].port, this.server[port].host)
    socket.on('error', () => undefined)
    await once(socket, 'connect')
    return socket
  }

  /**
   * Checks that the server is alive, serves other clients, has never used too much memory, and has
   * logged no error.
   */
  async expectWell(): Promise<void> {
    const text = `event ${++this.#appended}`
    const { lastSequence } = await this.client.append('witness', new TextEncoder().encode(text))
    expect(lastSequence).toBe(this.#appended)
    const [last] = await this.client.read('witness', { reverse: true, limit: 1 }).toArray()
    expect(last?.text()).toBe(text)
    await this.#probe('/livez')
    expect(await this.residentBytesPeak()).toBeLessThan(this.#residentBytesMax)
    expect(this.server.stderr).toBe('')
    expect(this.server.lines.filter(({ level }) => level === 'error')).toEqual([])
  }

  /**
   * Returns the highest memory use so far, or the current one if the system does not report the
   * peak.
   */
  async residentBytesPeak(): Promise<number> {
    const status = await readFile(`/proc/${this.server.pid}/status`, 'utf8').catch(() => '')
    const kibibytes = /^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1]
    if (kibibytes !== undefined) return Number(kibibytes) * 1024
    return this.metric('process_resident_memory_bytes')
  }

  async metric(name: string): Promise<number> {
    const text = await this.#probe('/metrics')
    const line = text.split('\n').find((candidate) => candidate.startsWith(`${name} `))
    if (line === undefined) throw new Error(`There is no metric ${name}`)
    return Number(line.slice(name.length + 1))
  }

  /**
   * Gets a path through a new connection, as the probes of Kubernetes do. Probes identify no caller,
   * so a server at its limit may close an idle connection of theirs just when it is used again.
   */
  async #probe(path: string): Promise<string> {
    const request = get(`${this.server.url}${path}`, { agent: false })
    const [response] = (await once(request, 'response')) as [IncomingMessage]
    expect(response.statusCode).toBe(200)
    return readText(response)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.client.close()
    await this.server[Symbol.asyncDispose]()
  }
}

/**
 * Writes until everything is sent or the other side closes the connection, and returns which of
 * them happened.
 */
export async function flood(
  socket: Socket,
  chunks: Iterable<Uint8Array>,
): Promise<'all was taken' | 'closed'> {
  for (const chunk of chunks) {
    if (socket.destroyed) return 'closed'
    if (!socket.write(chunk)) await drained(socket)
  }
  return socket.destroyed ? 'closed' : 'all was taken'
}

/** Resolves once the socket can take more data, or is closed. */
function drained(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      socket.off('drain', end)
      socket.off('close', end)
      resolve()
    }
    socket.on('drain', end)
    socket.on('close', end)
  })
}

/** Returns everything that the other side sends until it closes the connection. */
export async function readToEnd(socket: Socket): Promise<string> {
  const chunks: Buffer[] = []
  socket.on('data', (chunk: Buffer) => chunks.push(chunk))
  await closed(socket)
  return Buffer.concat(chunks).toString('latin1')
}

/** Resolves once the connection is closed, for whatever reason. */
export async function closed(socket: Socket): Promise<void> {
  if (!socket.closed) await new Promise((resolve) => socket.once('close', resolve))
}
