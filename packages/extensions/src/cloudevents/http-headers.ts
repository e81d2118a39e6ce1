/**
 * The attributes of CloudEvents as HTTP headers, such as `ce-type`. HTTP calls this the binary mode:
 * the body is the data, and `content-type` its media type.
 */
import { textOf } from '@goethe/protocol/text'
import { type Attributes, attributesOf, checkAttributes, notCloudEvent } from './cloud-event.js'
import { isUriReference } from './uri.js'

const prefix = 'ce-'

/**
 * Throws GOETHE_INVALID_ARGUMENT if the headers are not those of a CloudEvent. Unless `isStrict`, a value
 * that cannot be decoded stays as it is.
 */
export function attributesOfHeaders(
  headers: Readonly<Record<string, string | readonly string[] | undefined>>,
  place: string,
  isStrict = true,
): Attributes {
  const texts = Object.entries(headers)
    .filter(([name]) => name.startsWith(prefix) && name !== `${prefix}datacontenttype`)
    .map(
      ([name, value]) =>
        [name.slice(prefix.length), decoded(name, String(value), place, isStrict)] as const,
    )
  const type = headers['content-type']
  if (type !== undefined) texts.push(['datacontenttype', String(type)])
  const attributes = attributesOf(texts.map(([name, text]) => [name, JSON.stringify(text)]))
  checkAttributes(attributes, place)
  return attributes
}

export function headersOfAttributes(attributes: Attributes): Record<string, string> {
  const headers: Record<string, string> = {}
  for (const [name, value] of attributes) {
    if (name === 'datacontenttype') headers['content-type'] = String(value)
    else headers[prefix + name] = encoded(String(value))
  }
  return headers
}

/**
 * Removes quotes around the value, which older clients send, and then decodes `%20` and the like. Many
 * clients do not encode: curl sends plain UTF-8, and the SDK for JavaScript sends a URI as it is.
 */
function decoded(name: string, header: string, place: string, isStrict: boolean): string {
  // Node.js makes a character of each byte.
  const value = textOf(Buffer.from(header, 'latin1')) ?? header
  const quoted = /^"(.*)"$/.exec(value)?.[1]
  const text = quoted === undefined ? value : quoted.replaceAll(/\\(.)/g, '$1')
  const isUri = (name === 'ce-source' || name === 'ce-dataschema') && isUriReference(text)
  try {
    const plain = text.replaceAll(/(?:%[0-9a-f]{2})+/gi, decodeURIComponent)
    return isUri && !isUriReference(plain) ? text : plain
  } catch {
    if (isUri || !isStrict) return text
    throw notCloudEvent(place, `the header '${name}' has encoded bytes that are not UTF-8`)
  }
}

/** Encodes spaces, quotation marks, percent signs, and all that is not printable ASCII. */
function encoded(text: string): string {
  return text.replaceAll(/[^\x21\x23\x24\x26-\x7e]+/g, encodeURIComponent)
}
