/** Characters to escape, and percent signs that would read as one of these escapes. */
const escaped = /%(?=25|2A|3A|[01][0-9A-F]|7F)|[\u0000-\u001f\u007f:]|^\*$/gi

/**
 * Escapes a text so that it is a valid topic name, such as the `source` of a CloudEvent: the topic
 * for `https://example.com/a` is `https%3A//example.com/a`. Colons, control characters of ASCII and
 * a lone `*` are percent-encoded. So is a percent sign that would read as such an escape, so that
 * two texts never get the same topic. Any other text stays as it is.
 */
export function escapeTopic(text: string): string {
  return text.replaceAll(escaped, (character) => {
    return `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
  })
}
