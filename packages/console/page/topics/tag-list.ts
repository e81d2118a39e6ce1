/** Tags in one field: spaces separate them, and a tag with spaces is in quotation marks, as in JSON. */

export function tagsOfText(text: string): string[] {
  const words = text.matchAll(/"((?:[^"\\]|\\.)+)"(?!\S)|\S+/gs)
  return Array.from(words, ([word, quoted]) => quoted?.replaceAll(/\\(["\\])/g, '$1') ?? word)
}

export function textOfTags(tags: readonly string[]): string {
  return tags.map((tag) => (/^"|\s/.test(tag) ? JSON.stringify(tag) : tag)).join(' ')
}
