import { PassThrough, Readable } from 'node:stream'
import { Ending } from '../src/ending.js'
import { exitCodeOf, linesOfError } from '../src/output/failure.js'
import { Output, type OutputStream } from '../src/output/output.js'
import { program } from '../src/program.js'
import type { Environment, Shell } from '../src/shell.js'

export interface RunOptions {
  input?: string | Uint8Array
  environment?: Environment
  /** Makes all three streams terminals. */
  terminal?: boolean
  /** Interrupts the command, as Ctrl-C does, once standard output contains this text. */
  interruptAt?: string
  /** Runs while the command asks for confirmation. The answer is then yes. */
  beforeYes?: () => Promise<unknown>
  /** Lets the test interrupt the command itself. */
  stop?: AbortController
}

export interface RunResult {
  code: number
  stdout: string
  stderr: string
}

/** Runs `goethe` in this process, which is a hundred times faster than starting another one. */
export async function runGoethe(
  args: readonly string[],
  {
    input = '',
    environment = {},
    terminal = false,
    interruptAt,
    beforeYes,
    stop = new AbortController(),
  }: RunOptions = {},
): Promise<RunResult> {
  const capture = (onText: (all: string) => void = () => undefined) => {
    const chunks: Buffer[] = []
    const stream: OutputStream = new PassThrough()
    stream.on('data', (chunk: Buffer) => {
      chunks.push(chunk)
      onText(String(Buffer.concat(chunks)))
    })
    if (terminal) Object.assign(stream, { isTTY: true, columns: 80 })
    return { stream, text: () => Buffer.concat(chunks).toString() }
  }
  const stdout = capture((all) => {
    if (interruptAt !== undefined && all.includes(interruptAt)) {
      stop.abort(new Ending('Ended by Ctrl-C', 130))
    }
  })
  const question = Promise.withResolvers<void>()
  const stderr = capture((all) => {
    if (all.includes('[y/N]')) question.resolve()
  })
  async function* typed(): AsyncGenerator<Buffer> {
    if (beforeYes !== undefined) await question.promise.then(beforeYes)
    yield Buffer.from(beforeYes === undefined ? input : 'y\n')
  }
  const shell: Shell = {
    environment,
    input: Object.assign(Readable.from(typed()), { isTTY: terminal }),
    output: new Output(stdout.stream, environment),
    notes: new Output(stderr.stream, environment),
    signal: stop.signal,
    onHangUp: () => () => undefined,
  }
  let code = 0
  try {
    const goethe = await program(shell, args)
    await goethe.parseAsync(args, { from: 'user' })
  } catch (error) {
    await shell.notes.lines(linesOfError(error))
    code = exitCodeOf(error)
  }
  // Lets the captured streams deliver the last output.
  await new Promise((resolve) => setImmediate(resolve))
  return { code, stdout: stdout.text(), stderr: stderr.text() }
}

/** Parses output that has one JSON object per line. */
export function jsonLines(text: string): Record<string, unknown>[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Record<string, unknown>)
}

/** An import gives new ids to the events of an export. */
export function withoutIds(exported: string): string {
  return exported.replaceAll(/"id":"\d+",/g, '')
}
