/** JSON text that is inserted unchanged into a line, so that its numbers keep all digits. */
export class JsonText {
  readonly text: string

  /** The text must be on one line. */
  constructor(text: string) {
    this.text = text
  }
}

/**
 * Marks the place of a JsonText. Valid UTF-8 cannot contain half of a surrogate pair, so no other
 * text is equal to it.
 */
const placeholder = '\ud800'

/**
 * Formats a value as one line of JSON. Ids become strings, because a JSON number would lose their
 * last digits.
 */
export function jsonLine(value: unknown): string {
  const texts: string[] = []
  const line = JSON.stringify(value, (_key, part: unknown) => {
    if (part instanceof JsonText) texts.push(part.text)
    return part instanceof JsonText ? placeholder : typeof part === 'bigint' ? String(part) : part
  })
  if (texts.length === 0) return `${line}\n`
  return `${line.replaceAll(JSON.stringify(placeholder), () => texts.shift()!)}\n`
}
