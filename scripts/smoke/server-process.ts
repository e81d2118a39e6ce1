import { spawn } from 'node:child_process'

export interface ServerProcess {
  /** The part of the output that said that the server is ready. */
  ready: string
  /** All that the server has printed. */
  output: () => string
  /** Sends SIGTERM, and waits until the process has ended. */
  stop: () => Promise<void>
}

interface ServerOptions {
  program?: string
  cwd: string
  env?: NodeJS.ProcessEnv
  ready: RegExp
}

/**
 * Starts a program (by default Node.js), waits until its output matches `ready`, and calls `use`. Kills the
 * program afterwards if it still runs.
 */
export async function withServer<T>(
  args: string[],
  { program = process.execPath, cwd, env = process.env, ready }: ServerOptions,
  use: (server: ServerProcess) => Promise<T>,
) {
  const child = spawn(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] })
  const ended = new Promise((resolve) => child.once('close', resolve))
  let output = ''
  const end = async (signal: NodeJS.Signals) => {
    child.kill(signal)
    await ended
  }
  try {
    const found: string = await new Promise((resolve, reject) => {
      for (const stream of [child.stdout, child.stderr]) {
        stream.setEncoding('utf8').on('data', (text) => {
          output += text
          const match = ready.exec(output)
          if (match !== null) resolve(match[0])
        })
      }
      child.once('error', reject)
      void ended.then(() => reject(new Error(`The server ended before it was ready\n${output}`)))
    })
    return await use({ ready: found, output: () => output, stop: () => end('SIGTERM') })
  } finally {
    await end('SIGKILL')
  }
}
