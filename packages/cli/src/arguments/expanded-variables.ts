import { warn } from '@goethe/core/internal'
import type { Shell } from '../shell.js'

/** cmd.exe replaces `%NAME%` before it parses a command, so the text of an event could add commands of its own. */
export function warnOfExpandedVariable(shell: Shell, command: string): void {
  const variable = /%GOETHE_(TOPIC|EVENT_(TYPE|TAGS|METADATA))%/i.exec(command)?.[0]
  if (variable === undefined) return
  warn(
    'GOETHE_UNSAFE_COMMAND',
    `On Windows, an event can inject commands through ${variable}. Read that variable inside your program instead`,
    { scope: shell, onWarning: (text) => void shell.notes.line(`goethe: ${text}`) },
  )
}
