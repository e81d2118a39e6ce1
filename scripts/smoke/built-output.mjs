// Deploys and runs the self-contained output of a framework's build.
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { freePorts } from '../support/free-ports.mjs'
import { withServer } from './server-process.mjs'

/**
 * Gives `work` a copy of the output outside its project, whose node_modules would supply what the build has left out.
 *
 * @template T
 * @param {string} output
 * @param {(copy: string) => Promise<T>} work
 */
export async function withCopy(output, work) {
  const copy = mkdtempSync(join(tmpdir(), 'goethe-deployed-'))
  try {
    cpSync(output, copy, { recursive: true, verbatimSymlinks: true })
    return await work(copy)
  } finally {
    rmSync(copy, { recursive: true, force: true })
  }
}

/**
 * Runs the server of Next.js or Nuxt while `work` uses it.
 *
 * @template T
 * @param {string} file
 * @param {{ env: NodeJS.ProcessEnv }} options
 * @param {(origin: string, server: import('./server-process.mjs').ServerProcess) => Promise<T>} work
 */
export async function withBuiltServer(file, options, work) {
  // Both take the port 0 for their default.
  const [port] = await freePorts()
  const env = { ...options.env, HOST: '127.0.0.1', HOSTNAME: '127.0.0.1', PORT: String(port) }
  const start = { ...options, env, cwd: dirname(file), ready: /Ready|Listening/ }
  return withServer([file], start, (server) => work(`http://127.0.0.1:${port}`, server))
}
