import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'

/** Also matches the forms that take a part of the value or replace text in it, such as `%NAME:~0,5%`. */
const expandedVariable = /%(GOETHE_(?:TOPIC|EVENT_(?:TYPE|TAGS|METADATA)))(?::[^%]*)?%/i

/**
 * cmd.exe replaces `%NAME%` before it parses a command, so the text of an event could add commands of its own. Other
 * shells do not expand that form, so every system refuses it.
 */
export function refuseExpandedVariable(command: string): void {
  const [written, name] = expandedVariable.exec(command) ?? []
  if (written === undefined) return
  throw new Failure(
    `--exec must not contain ${written}, because an event could inject commands through it on Windows`,
    {
      advice: `Read the environment variable ${name!.toUpperCase()} inside your program instead`,
      exitCode: exitCode.wrongUsage,
    },
  )
}
