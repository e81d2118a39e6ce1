import { readableJson } from '@goethe/core/internal'

/** Deeper levels stay on one line. The indentation of all levels would grow with the square of the depth. */
const depthMax = 32

/** A value as JSON on one line; undefined has no text. */
export function jsonText(value: unknown): string | undefined {
  try {
    return readableJson(value)
  } catch (error) {
    // A deeply nested value overflows the stack.
    return `The console cannot show this value: ${(error as Error).message}`
  }
}

/** The same with line breaks and indentation. */
export function indentedJsonText(value: unknown): string | undefined {
  const text = jsonText(value)
  return text && (indented(text) ?? text)
}

/**
 * Returns JSON text with line breaks and indentation; undefined if it is not JSON. All other characters
 * stay as they are, because numbers may have more digits than JavaScript keeps.
 */
export function indented(text: string): string | undefined {
  try {
    JSON.parse(text)
  } catch {
    return undefined
  }
  let depth = 0
  const line = (level = depth): string => (depth > depthMax ? '' : `\n${'  '.repeat(level)}`)
  // A string, an empty object or array, a sign, or what is between them.
  const parts = text.match(/"[^"\\]*(?:\\.[^"\\]*)*"|[[{]\s*[\]}]|[[\]{},:]|[^\s"[\]{},:]+/g) ?? []
  return parts
    .map((part) => {
      if (part === '{' || part === '[') {
        depth++
        return part + line()
      }
      if (part === '}' || part === ']') {
        const before = line(depth - 1)
        depth--
        return before + part
      }
      if (part === ',') return part + line()
      return part === ':' ? ': ' : part.replace(/^([[{])\s+/, '$1')
    })
    .join('')
}
