/** URIs and references to them (RFC 3986). */

const escape = '%[\\da-f]{2}'
const character = `(?:[\\w.~!$&'()*+,;=:@-]|${escape})`
const scheme = '[a-z][a-z\\d+.-]*:'
const user = `(?:(?:[\\w.~!$&'()*+,;=:-]|${escape})*@)?`
const host = `(?:\\[[\\da-f:.]+\\]|(?:[\\w.~!$&'()*+,;=-]|${escape})*)`
const path = `(?:${character}|/)*`
const authorityAndPath = `//${user}${host}(?::\\d*)?(?:/${path})?`
const rest = `(?:\\?(?:${character}|[/?])*)?(?:#(?:${character}|[/?])*)?`

// Many programs refuse a URI that has nothing after its scheme.
const uri = new RegExp(`^${scheme}(?:${authorityAndPath}|(?!//)(?=[^?#])${path})${rest}$`, 'i')
// Before its first slash, a relative path cannot have a colon, which would end a scheme.
const relative = new RegExp(`^(?:${authorityAndPath}|(?!//)(?![^/?#]*:)${path})${rest}$`, 'i')

function isUri(text: string): boolean {
  return uri.test(text)
}

export function isUriReference(text: string): boolean {
  return isUri(text) || relative.test(text)
}

/** Returns a URI with its spaces and characters beyond ASCII encoded; undefined for any other text. */
export function uriOf(text: string): string | undefined {
  const encoded = inAscii(text)
  return isUri(encoded) ? encoded : undefined
}

/** Returns a text that is a URI or a relative reference, and encodes any other text. */
export function uriReferenceOf(text: string): string {
  const encoded = inAscii(text)
  return isUriReference(encoded) ? encoded : encodeURIComponent(text)
}

function inAscii(text: string): string {
  return text.replaceAll(/[^\x21-\x7e]+/g, encodeURIComponent)
}
