import { type ChildProcess, spawn } from 'node:child_process'
import { connect } from 'node:net'
import { basename } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'

export { freePort } from '../../packages/core/tests-support/free-ports.js'

export interface ServerProcess {
  id: number
  /** Lets the process shut down cleanly, and resolves once it has ended. */
  stop(): Promise<void>
  /** Resolves once the process has ended, with the reason and its last output. */
  ended: Promise<string>
  /** Kills the process, as a crash would, and resolves once it has ended. */
  kill(): Promise<void>
}

const host = '127.0.0.1'
const startTimeoutMs = 120_000
const stopTimeoutMs = 10_000

/**
 * Starts a server, and resolves once its port accepts connections. If the server ends before that,
 * rejects with its output. The server is killed when this process ends.
 */
export async function startServer(
  command: string,
  args: readonly string[],
  port: number,
): Promise<ServerProcess> {
  // `goethe serve` would take this variable of the benchmark for a misspelled setting.
  const env = { ...process.env, GOETHE_BENCH_POSTGRES: undefined }
  const child = spawn(command, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })
  const endWithThis = () => child.kill('SIGKILL')
  process.once('exit', endWithThis)
  child.once('exit', () => process.off('exit', endWithThis))
  let output = ''
  const note = (text: string) => (output = `${output}${text}`.slice(-2000))
  child.stdout.setEncoding('utf8').on('data', note)
  child.stderr.setEncoding('utf8').on('data', note)
  const ended = new Promise<string>((resolve) => {
    child.once('error', (error) => resolve(error.message))
    child.once('exit', (code, signal) => resolve(`${basename(command)}: ${signal ?? code}`))
  })
  const failure = await Promise.race([accepts(port, ended), ended])
  if (failure !== undefined) {
    child.kill('SIGKILL')
    throw new Error(`${failure}\n${output}`)
  }
  return {
    id: child.pid!,
    ended: ended.then((how) => `${how}\n${output}`),
    stop: () => stop(child, ended),
    kill: () => kill(child, ended),
  }
}

/**
 * Like `startServer`, for a script that runs on this Node.js. If this process writes a CPU profile,
 * the script writes one too, and `name` is the end of its file name.
 */
export function startNode(
  script: string,
  args: readonly string[],
  port: number,
  name = 'server',
): Promise<ServerProcess> {
  const profileFlags = process.execArgv
    .filter((flag) => flag.startsWith('--cpu-prof'))
    .map((flag) => flag.replace(/\.cpuprofile$/, `-${name}.cpuprofile`))
  return startServer(process.execPath, [...profileFlags, script, ...args], port)
}

async function accepts(port: number, ended: Promise<string>): Promise<string | undefined> {
  let isOver = false
  void ended.then(() => (isOver = true))
  const deadline = performance.now() + startTimeoutMs
  while (!isOver && performance.now() < deadline) {
    if (await canConnect(port)) return undefined
    await delay(20)
  }
  return isOver ? ended : `Nothing listens on port ${port} after ${startTimeoutMs} ms`
}

function canConnect(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, host)
    socket.once('connect', () => {
      socket.destroy()
      resolve(true)
    })
    socket.once('error', () => resolve(false))
  })
}

async function stop(child: ChildProcess, ended: Promise<string>) {
  child.kill('SIGTERM')
  const killer = setTimeout(() => child.kill('SIGKILL'), stopTimeoutMs)
  await ended
  clearTimeout(killer)
}

async function kill(child: ChildProcess, ended: Promise<string>) {
  child.kill('SIGKILL')
  await ended
}
