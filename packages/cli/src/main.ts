#!/usr/bin/env node
import { onEndSignal } from './end-signals.js'
import { Ending } from './ending.js'
import { exitCode } from './output/exit-code.js'
import { exitCodeOf, linesOfError } from './output/failure.js'
import { Output } from './output/output.js'
import { program } from './program.js'
import type { Shell } from './shell.js'

const stop = new AbortController()
const end = (ending: Ending): void => {
  // After a second signal, the process exits at once, without a clean end.
  if (stop.signal.aborted && ending.exitCode !== exitCode.done) process.exit(ending.exitCode)
  stop.abort(ending)
}
onEndSignal(end)

const shell: Shell = {
  environment: process.env,
  input: process.stdin,
  output: new Output(process.stdout, process.env, () => {
    end(new Ending('The reader of the output has exited', exitCode.done))
  }),
  notes: new Output(process.stderr, process.env),
  signal: stop.signal,
  onHangUp: (listener) => {
    process.on('SIGHUP', listener)
    return () => process.off('SIGHUP', listener)
  },
}

// Keeps the process alive. Waiting for an event of a log in this process would not.
const waiting = setInterval(() => undefined, 2 ** 30)
try {
  const goethe = await program(shell, process.argv.slice(2))
  await goethe.parseAsync()
} catch (error) {
  await shell.notes.lines(linesOfError(error))
  process.exitCode = exitCodeOf(error)
} finally {
  clearInterval(waiting)
}
