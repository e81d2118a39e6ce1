import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

/** The root of the workspace, without a slash at its end. */
export const root = fileURLToPath(new URL('../..', import.meta.url)).replace(/[/\\]$/, '')

/** Thrown by a step that cannot run on this machine. The message is the reason. */
export class Skip extends Error {}

export interface RunOptions {
  cwd?: string
  env?: NodeJS.ProcessEnv
  loud?: boolean
}

/**
 * Runs a command, and resolves with its standard output. If the command fails, rejects with all its
 * output in the message. Prints nothing while the command runs, unless `loud` is set.
 */
export function run(
  command: string,
  args: string[],
  { cwd = root, env = process.env, loud = false }: RunOptions = {},
): Promise<string> {
  return new Promise((resolve, reject) => {
    const { file, words, shell } = spawnable(command, args)
    const child = spawn(file, words, {
      cwd,
      env,
      stdio: loud ? 'inherit' : ['ignore', 'pipe', 'pipe'],
      shell,
    })
    let stdout = ''
    let output = ''
    child.stdout?.setEncoding('utf8').on('data', (text) => {
      stdout += text
      output += text
    })
    child.stderr?.setEncoding('utf8').on('data', (text) => {
      output += text
    })
    child.on('error', reject)
    child.on('close', (code, signal) => {
      if (code === 0) return resolve(stdout)
      const inShort = [command, ...args].join(' ').replaceAll(`${root}/`, '')
      const line = `${inShort}: ${signal ?? `exit code ${code}`}`
      reject(new Error(output.trim() === '' ? line : `${line}\n${output.trimEnd()}`))
    })
  })
}

/**
 * Returns how to spawn a command. On Windows, npm and npx are batch files, which only a shell can start, and
 * Node.js does not quote arguments for a shell.
 */
export function spawnable(command: string, args: string[], platform: string = process.platform) {
  const shell = platform === 'win32' && (command === 'npm' || command === 'npx')
  if (!shell) return { file: command, words: args, shell }
  // Backslashes before a quote would escape it.
  const quoted = args.map((word) => `"${word.replaceAll(/(\\*)("|$)/g, '$1$1$2$2')}"`)
  return { file: [command, ...quoted].join(' '), words: [], shell }
}

/**
 * Runs a tool from node_modules.
 *
 * @param file path below node_modules, such as `typescript/bin/tsc`
 */
export function runTool(file: string, args: string[], options?: RunOptions) {
  const path = `${root}/node_modules/${file}`
  if (!existsSync(path)) throw new Error(`${path} is missing: has the install been interrupted?`)
  return run(process.execPath, [path, ...args], options)
}
