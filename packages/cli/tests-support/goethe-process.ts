import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import type { RunResult } from './run-goethe.js'

/** The command of the bundled package `goethe`. Users install this one, and it starts sooner. */
export const bundledMain = fileURLToPath(new URL('../../../bundle/dist/main.js', import.meta.url))

/** Starts the command of the package `goethe`, as users run it. */
export const startGoethe = starterOf(bundledMain)

/** Starts the command of the package `@goethe/cli`. */
export const startCli = starterOf(fileURLToPath(new URL('../dist/main.js', import.meta.url)))

/** Passes input to a process, and waits until it has ended. */
export async function resultOf(
  child: ChildProcessWithoutNullStreams,
  input: string | Uint8Array = '',
): Promise<RunResult> {
  // A process that has got a signal may end before this write.
  child.stdin.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error
  })
  child.stdin.end(input)
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  return { code: code as number, stdout, stderr }
}

function starterOf(main: string) {
  return (
    args: readonly string[],
    environment: Readonly<Record<string, string>> = {},
  ): ChildProcessWithoutNullStreams =>
    spawn(process.execPath, [main, ...args], { env: { ...process.env, ...environment } })
}
