/** Recognizes a payload that its sender has meant as a whole event, with a type, tags or a key. */
import { checkJsonText } from './exact-json.js'
import { elementsOfJson, membersOfJson } from './json-text.js'

const encodedPayloads = ['payloadJson', 'payloadBase64']
const fields = [
  'type',
  'tags',
  'metadata',
  'time',
  'key',
  'fingerprint',
  'data',
  'payload',
  ...encodedPayloads,
]
const beginning = new RegExp(String.raw`^\s*\{\s*"(${fields.join('|')})"`)

/** Ends the search in an object with more members than an event has. */
const tooManyMembers = new Error('The object is no event')

/**
 * Says what would be lost if this text became the payload of an event without attributes. Returns undefined if it looks
 * like any other payload. The text must be valid JSON.
 */
export function envelopeProblem(json: string): string | undefined {
  const members = beginning.test(json) ? fewMembersOf(json) : undefined
  if (members === undefined) return undefined
  const names = [...members.keys()].filter((name) => name !== 'time')
  const hasLabels = members.get('type')?.[0] === '"' || members.get('tags')?.[0] === '['
  const hasKey = members.get('key')?.[0] === '"'
  // An object such as { type: 'keydown', key: 'a' } is more likely a payload.
  const isMeant =
    members.has('key') || members.has('fingerprint')
      ? hasKey && (members.has('data') || members.has('payload'))
      : hasLabels && names.length > 1
  const isEnvelope =
    names.every((name) => fields.includes(name)) &&
    (isMeant || encodedPayloads.some((name) => members.has(name)))
  if (!isEnvelope) return undefined
  const loss = hasKey
    ? 'a key, which a retry would store again'
    : 'a type and tags, which no query finds'
  return (
    `This JSON looks like an event with the fields ${names.join(', ')}. But all of it would become the ` +
    `payload of an event without ${loss}`
  )
}

/** As `envelopeProblem`, for bytes that may be no JSON. Of a list, it judges the first element. */
export function envelopeProblemOfBytes(bytes: Uint8Array): string | undefined {
  const decoder = new TextDecoder()
  if (!beginning.test(decoder.decode(bytes.subarray(0, 64)).replace('[', ''))) return undefined
  const text = decoder.decode(bytes)
  try {
    const isList = checkJsonText(text, 'The body')
    return envelopeProblem(isList ? elementsOfJson(text, () => undefined)[0]! : text)
  } catch {
    return undefined
  }
}

function fewMembersOf(json: string): Map<string, string> | undefined {
  let count = 0
  try {
    return membersOfJson(json, () => {
      if (++count > fields.length) throw tooManyMembers
    })
  } catch (error) {
    if (error !== tooManyMembers) throw error
    return undefined
  }
}
