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
  const line = (): string => `\n${'  '.repeat(depth)}`
  // A string, an empty object or array, a sign, or what is between them.
  const parts = text.match(/"[^"\\]*(?:\\.[^"\\]*)*"|[[{]\s*[\]}]|[[\]{},:]|[^\s"[\]{},:]+/g) ?? []
  return parts
    .map((part) => {
      if (part === '{' || part === '[') {
        depth++
        return part + line()
      }
      if (part === '}' || part === ']') {
        depth--
        return line() + part
      }
      if (part === ',') return part + line()
      return part === ':' ? ': ' : part.replace(/^([[{])\s+/, '$1')
    })
    .join('')
}
