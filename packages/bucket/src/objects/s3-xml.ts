/** Reads the little XML that S3 answers with. No element that we read contains another of its name. */

/** Returns the content of each element of this name, as XML. */
export function elementsOf(xml: string, name: string): string[] {
  const pattern = new RegExp(`<${name}(?:\\s[^>]*)?(?<!/)>(.*?)</${name}>`, 'gs')
  return Array.from(xml.matchAll(pattern), ([, content]) => content!)
}

/** Returns the text of the first element of this name, or ''. */
export function textOf(xml: string, name: string): string {
  const text = new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1] ?? ''
  return text.replaceAll(/&(#x[\da-f]+|#\d+|[a-z]+);/gi, unescaped)
}

const signs = new Map(Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }))

function unescaped(escape: string, name: string): string {
  if (!name.startsWith('#')) return signs.get(name) ?? escape
  const point = Number(`0${name.slice(1)}`)
  const isCharacter = point < 0xd800 || (point > 0xdfff && point <= 0x10ffff)
  return isCharacter ? String.fromCodePoint(point) : escape
}
