/** Runs the built `goethe serve` in its own process, as a user does. */
import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { bundledMain } from '../../packages/cli/tests-support/goethe-process.js'
import { freePort } from '../../packages/core/tests-support/free-ports.js'

export interface Address {
  readonly host: string
  readonly port: number
}

/** How a process ended: with an exit code, or by a signal. */
export interface ProcessEnd {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
}

export interface ServerProcessOptions {
  /** The program. Default: the bundled command, from precompile.ts if that has run. */
  main?: string | undefined
  /** Default: a new folder, which is removed when the server is disposed. */
  data?: string
  /** The address of a database, which then has the log instead of the folder. */
  postgres?: string
  /** Default: a free port, which no other test takes after the server has ended. */
  grpcPort?: number
  /** Default: a free port, as for gRPC. */
  httpPort?: number
  /** More flags of `goethe serve`. */
  args?: readonly string[]
  /** Environment variables, in addition to those of this process. */
  environment?: Readonly<Record<string, string>>
}

/** A line of the server's log. */
export type LogLine = Readonly<Record<string, unknown>>

type WantedLine = string | ((line: LogLine) => boolean)

export interface ServerProcess extends AsyncDisposable {
  readonly pid: number
  readonly data: string
  readonly grpc: Address
  readonly http: Address
  /** The address for clients: `goethe://host:port`. */
  readonly address: string
  /** The address for HTTP: `http://host:port`. */
  readonly url: string
  /** The lines of the server's log so far. */
  readonly lines: readonly Record<string, unknown>[]
  /** The output on standard error so far. A healthy server writes nothing there. */
  readonly stderr: string
  /** Resolves once the process has ended, for whatever reason. */
  readonly ended: Promise<ProcessEnd>
  kill(signal: NodeJS.Signals): void
  /**
   * Resolves with the first line of the log that has this message, or for which this function
   * returns true. The line may already exist.
   */
  line(wanted: WantedLine): Promise<LogLine>
}

/** Starts a server, and resolves once it is ready. The caller must dispose it. */
export async function startServerProcess({
  main = process.env['GOETHE_TEST_PRECOMPILED_MAIN'] ?? bundledMain,
  data,
  postgres,
  grpcPort,
  httpPort,
  args = [],
  environment = {},
}: ServerProcessOptions = {}): Promise<ServerProcess> {
  const folder = data ?? (await mkdtemp(join(tmpdir(), 'goethe-served-')))
  const ports = [
    ['--grpc-port', String(grpcPort ?? (await freePort()))],
    ['--http-port', String(httpPort ?? (await freePort()))],
  ].flat()
  const place = postgres === undefined ? ['--data', folder] : ['--postgres', postgres]
  const child = spawn(process.execPath, [main, 'serve', ...place, ...ports, ...args], {
    env: { ...process.env, ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const output = new ProcessOutput(child)
  const dispose = async (): Promise<void> => {
    child.kill('SIGKILL')
    await output.ended
    if (data === undefined) await rm(folder, { recursive: true, force: true })
  }
  try {
    const { grpc, http } = await output.line('Goethe is ready')
    return new RunningServer(child, output, folder, grpc as Address, http as Address, dispose)
  } catch (error) {
    await dispose()
    throw error
  }
}

type Child = ChildProcessByStdio<null, Readable, Readable>

class RunningServer implements ServerProcess {
  readonly data: string
  readonly grpc: Address
  readonly http: Address
  readonly #child: Child
  readonly #output: ProcessOutput
  readonly #dispose: () => Promise<void>

  constructor(
    child: Child,
    output: ProcessOutput,
    data: string,
    grpc: Address,
    http: Address,
    dispose: () => Promise<void>,
  ) {
    this.#child = child
    this.#output = output
    this.data = data
    this.grpc = grpc
    this.http = http
    this.#dispose = dispose
  }

  get pid(): number {
    return this.#child.pid!
  }

  get address(): string {
    return `goethe://${this.grpc.host}:${this.grpc.port}`
  }

  get url(): string {
    return `http://${this.http.host}:${this.http.port}`
  }

  get lines(): readonly Record<string, unknown>[] {
    return this.#output.lines
  }

  get stderr(): string {
    return this.#output.stderr
  }

  get ended(): Promise<ProcessEnd> {
    return this.#output.ended
  }

  kill(signal: NodeJS.Signals): void {
    this.#child.kill(signal)
  }

  line(wanted: WantedLine): Promise<LogLine> {
    return this.#output.line(wanted)
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#dispose()
  }
}

/** Collects the output of a process, and how it ended. */
class ProcessOutput {
  readonly lines: Record<string, unknown>[] = []
  stderr = ''
  readonly ended: Promise<ProcessEnd>
  readonly #waiting = new Set<() => void>()
  #end: ProcessEnd | undefined

  constructor(child: Child) {
    createInterface({ input: child.stdout }).on('line', (line) => {
      this.lines.push(JSON.parse(line) as Record<string, unknown>)
      this.#wake()
    })
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.stderr += text
    })
    this.ended = once(child, 'close').then(([code, signal]) => {
      this.#end = { code: code as number | null, signal: signal as NodeJS.Signals | null }
      this.#wake()
      return this.#end
    })
  }

  async line(wanted: WantedLine): Promise<LogLine> {
    const isWanted = typeof wanted === 'string' ? ({ msg }: LogLine) => msg === wanted : wanted
    for (;;) {
      const found = this.lines.find(isWanted)
      if (found !== undefined) return found
      if (this.#end !== undefined) {
        const { code, signal } = this.#end
        throw new Error(`goethe serve ended (${signal ?? code}) before it said '${String(wanted)}':
${this.stderr}`)
      }
      await new Promise<void>((resolve) => this.#waiting.add(resolve))
    }
  }

  #wake(): void {
    for (const resume of this.#waiting) resume()
    this.#waiting.clear()
  }
}
