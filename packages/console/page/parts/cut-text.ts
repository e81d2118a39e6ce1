const characters = new Intl.Segmenter()

/** At most `length` code units of a text. It cuts no character in half, also none that has several code points. */
export function beginningOf(text: string, length: number): string {
  if (text.length <= length) return text
  // The next code point tells whether a character ends here.
  return text.slice(0, characters.segment(text.slice(0, length + 2)).containing(length)!.index)
}
