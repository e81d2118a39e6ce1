import { warn } from '@goethe/core/internal/warnings'
import type { Shell } from '../shell.js'

/** cmd.exe keeps the single quotes of `'{"item":"Faust"}'`, and splits it at spaces. */
const keptSingleQuote = /^'[{[]/

/** Windows PowerShell removes both kinds of quotes from it. */
const unquotedName = /^\[?\{\s*[\w$-]+\s*:/

/** Warns if a payload begins like JSON that a shell has changed. The payload may be meant so, and is stored anyway. */
export function warnOfLostQuotes(shell: Shell, payload: Uint8Array): void {
  const start = String.fromCharCode(...payload.subarray(0, 100))
  if (!keptSingleQuote.test(start) && !unquotedName.test(start)) return
  warn(
    'GOETHE_LOST_QUOTES',
    'A payload looks like JSON whose quotes the shell has changed, so readers cannot parse it. ' +
      String.raw`In cmd.exe, pass an argument such as "{\"item\":\"Faust\"}". In any shell, you can use --file`,
    { scope: shell, onWarning: (text) => void shell.notes.line(`goethe: ${text}`) },
  )
}
