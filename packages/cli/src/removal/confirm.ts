import { createInterface } from 'node:readline/promises'
import { Ending } from '../ending.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import type { Shell } from '../shell.js'

/**
 * Asks for confirmation before a command removes something for good, and ends the command unless
 * the answer is yes. Without a terminal, nobody can answer, so --yes is required.
 */
export async function confirm(
  shell: Shell,
  question: string,
  options: { yes?: true },
): Promise<void> {
  if (options.yes) return
  if (!canAsk(shell)) {
    throw new Failure(`${question} There is no terminal to ask for confirmation`, {
      advice: 'To confirm, pass --yes',
      exitCode: exitCode.wrongUsage,
    })
  }
  using lines = createInterface({ input: shell.input, output: shell.notes.stream })
  // While readline reads, it receives Ctrl-C instead of the process. On Windows, `process.kill` would
  // end the process without calling its listeners.
  lines.once('SIGINT', () => process.emit('SIGINT', 'SIGINT'))
  const answer = await lines.question(`${question} [y/N] `, { signal: shell.signal })
  if (/^y(es)?$/i.test(answer.trim())) return
  throw new Ending('Cancelled: nothing was changed', exitCode.failed)
}

/** Whether a user at a terminal can answer a question. */
export function canAsk({ input, notes }: Shell): boolean {
  return input.isTTY === true && notes.isTerminal
}
