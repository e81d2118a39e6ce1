import { readableJson } from '@goethe/core/internal/text'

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

/**
 * Returns JSON text with line breaks and indentation; undefined if it is not JSON. All other characters
 * stay as they are, because numbers may have more digits than JavaScript keeps. It stops once the result exceeds `lengthMax`.
 */
export function indented(text: string, lengthMax = Infinity): string | undefined {
  try {
    JSON.parse(text)
  } catch {
    return undefined
  }
  let depth = 0
  const line = (level = depth): string => (depth > depthMax ? '' : `\n${'  '.repeat(level)}`)
  // A string, an empty object or array, a sign, or what is between them.
  const parts = text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[{]\s*[\]}]|[[\]{},:]|[^\s"[\]{},:]+/g)
  const laidOut = (part: string): string => {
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
  }
  let result = ''
  for (const [part] of parts) {
    result += laidOut(part)
    if (result.length > lengthMax) break
  }
  return result
}
