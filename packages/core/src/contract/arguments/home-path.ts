import type { ParsedText } from '../text/parsed-text.js'

/**
 * Replaces a leading `~` with the home directory, as a shell does, because no shell reads
 * configuration files and variables. Rejects `~user`, because a file may have that name.
 */
export function pathOfText(text: string, home: string): ParsedText<string> {
  if (!text.startsWith('~')) return { value: text }
  if (/^~(?![^/\\])/.test(text)) return { value: home + text.slice(1) }
  return { expected: `a path that begins with ~/ for your home directory, or ./${text}` }
}
