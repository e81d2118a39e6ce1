import type { Command, Option } from 'commander'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure-class.js'

/**
 * Makes a command refuse options with an empty value. With an unset variable in `--data "$DIRECTORY"`, it would
 * otherwise fall back to a default, and change another log.
 */
export function refuseEmptyValues(command: Command): void {
  for (const option of command.options.filter((one) => !mayBeEmpty(command, one))) {
    command.on(`option:${option.name()}`, (value: unknown) => {
      if (value !== '') return
      throw new Failure(`${option.long} is empty`, {
        advice:
          'Pass a value, or leave the option out. If the value comes from a variable, check that it is set',
        exitCode: exitCode.wrongUsage,
      })
    })
  }
}

function mayBeEmpty(command: Command, { long }: Option): boolean {
  // The server checks its settings itself, and some of them are lists.
  if (command.name() === 'serve') return long !== '--config'
  // Every name has the empty prefix, and a server that needs a token refuses an empty one.
  return long === '--prefix' || long === '--token'
}
