/**
 * CloudEvents in JSON, which HTTP calls the structured mode. Data that is JSON keeps the digits of its
 * numbers.
 */
import {
  base64Of,
  bytesOfBase64,
  compactJson,
  isJson,
  membersOfJson,
  onOneLine,
  stringOfJson,
  textOf,
} from '@goethe/protocol/text'
import {
  type CloudEvent,
  type Data,
  attributesOf,
  checkAttributes,
  notCloudEvent,
} from './cloud-event.js'
import { isJsonType, isTextType } from './media-type.js'

const encoder = new TextEncoder()

/** Limits of the attributes, checked before they are parsed. The metadata of an event holds fewer. */
const attributesMax = 10_000
const attributesLengthMax = 1024 * 1024

/**
 * Expects valid JSON. `place` names its place in the request for errors. Throws
 * GOETHE_INVALID_ARGUMENT if it is not a CloudEvent.
 */
export function cloudEventOfJson(json: string, place: string): CloudEvent {
  const text = json.trimStart()
  if (!text.startsWith('{')) throw notCloudEvent(place, 'it is not an object')
  let count = 0
  const members = membersOfJson(text, () => {
    if (++count > attributesMax)
      throw notCloudEvent(place, `it has more than ${attributesMax} attributes`)
  })
  const data = members.get('data')
  const base64 = members.get('data_base64')
  members.delete('data')
  members.delete('data_base64')
  if (text.length - (data?.length ?? 0) - (base64?.length ?? 0) > attributesLengthMax) {
    throw notCloudEvent(place, `its attributes have more than ${attributesLengthMax} characters`)
  }
  const attributes = attributesOf(members)
  checkAttributes(attributes, place)
  if (base64 === undefined || base64 === 'null') {
    return { attributes, data: data === undefined ? undefined : { json: compactJson(data) } }
  }
  if (data !== undefined) throw notCloudEvent(place, "it has both 'data' and 'data_base64'")
  const encoded = stringOfJson(base64)
  const bytes = typeof encoded === 'string' ? bytesOfBase64(encoded) : undefined
  if (bytes === undefined) throw notCloudEvent(place, "its 'data_base64' is not valid base64")
  return { attributes, data: { bytes } }
}

/** Formats a CloudEvent on one line. */
export function jsonOfCloudEvent({ attributes, data }: CloudEvent): string {
  const members = [...attributes].map(
    ([name, value]) => `${JSON.stringify(name)}:${JSON.stringify(value)}`,
  )
  const type = attributes.get('datacontenttype')
  const member = data && memberOfData(data, typeof type === 'string' ? type : undefined)
  return `{${[...members, ...(member === undefined ? [] : [member])].join(',')}}`
}

/** Without a media type, nothing says that bytes are text, so they stay bytes. */
function memberOfData(data: Data, mediaType: string | undefined): string {
  if ('json' in data) return `"data":${data.json}`
  const { bytes } = data
  const text = mediaType === undefined ? undefined : textOf(bytes)
  if (text !== undefined && isJsonType(mediaType!) && isJson(text)) {
    return `"data":${onOneLine(text)}`
  }
  if (text !== undefined && isTextType(mediaType!)) return `"data":${JSON.stringify(text)}`
  return `"data_base64":"${base64Of(bytes)}"`
}

/**
 * Returns the attributes and the data as bytes. A JSON value without a media type gets the one that
 * this implies.
 */
export function withBytes({ attributes, data }: CloudEvent): Omit<CloudEvent, 'data'> & {
  readonly bytes: Uint8Array
} {
  if (data === undefined) return { attributes, bytes: new Uint8Array(0) }
  if ('bytes' in data) return { attributes, bytes: data.bytes }
  const type = attributes.get('datacontenttype')
  if (type === undefined) {
    const implied = new Map(attributes).set('datacontenttype', 'application/json')
    return { attributes: implied, bytes: encoder.encode(data.json) }
  }
  const value = isJsonType(String(type)) ? undefined : stringOfJson(data.json)
  return { attributes, bytes: encoder.encode(typeof value === 'string' ? value : data.json) }
}
