// Deploys and runs the self-contained output of a framework's build.
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { freePorts } from '../support/free-ports.ts'
import { type ServerProcess, withServer } from './server-process.ts'

/** Gives `work` a copy of the output outside its project, whose node_modules would supply what the build has left out. */
export async function withCopy<T>(output: string, work: (copy: string) => Promise<T>) {
  const copy = mkdtempSync(join(tmpdir(), 'goethe-deployed-'))
  try {
    cpSync(output, copy, { recursive: true, verbatimSymlinks: true })
    return await work(copy)
  } finally {
    rmSync(copy, { recursive: true, force: true })
  }
}

/** Runs the server of Next.js or Nuxt while `work` uses it. */
export async function withBuiltServer<T>(
  file: string,
  options: { env: NodeJS.ProcessEnv },
  work: (origin: string, server: ServerProcess) => Promise<T>,
) {
  // Both take the port 0 for their default.
  const [port] = await freePorts()
  const env = { ...options.env, HOST: '127.0.0.1', HOSTNAME: '127.0.0.1', PORT: String(port) }
  const start = { ...options, env, cwd: dirname(file), ready: /Ready|Listening/ }
  return withServer([file], start, (server) => work(`http://127.0.0.1:${port}`, server))
}
