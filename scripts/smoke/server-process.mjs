import { spawn } from 'node:child_process'

/**
 * @typedef {object} ServerProcess
 * @property {string} ready the part of the output that said that the server is ready
 * @property {() => string} output all that the server has printed
 * @property {() => Promise<void>} stop sends SIGTERM, and waits until the process has ended
 */

/**
 * Starts a program (by default Node.js), waits until its output matches `ready`, and calls `use`. Kills the
 * program afterwards if it still runs.
 *
 * @template T
 * @param {string[]} args
 * @param {{ program?: string, cwd: string, env?: NodeJS.ProcessEnv, ready: RegExp }} options
 * @param {(server: ServerProcess) => Promise<T>} use
 */
export async function withServer(
  args,
  { program = process.execPath, cwd, env = process.env, ready },
  use,
) {
  const child = spawn(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] })
  const ended = new Promise((resolve) => child.once('close', resolve))
  let output = ''
  /** @param {NodeJS.Signals} signal */
  const end = async (signal) => {
    child.kill(signal)
    await ended
  }
  try {
    /** @type {string} */
    const found = await new Promise((resolve, reject) => {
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
