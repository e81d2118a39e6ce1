import { tagsOfText } from './tag-list.js'

type TypedEvent = Readonly<Record<'type' | 'tags' | 'metadata' | 'payload', string>>

/** Returns the body of a request that appends what the user has typed. Throws if the metadata is no JSON object. */
export function appendJson(topic: string, { type, tags, metadata, payload }: TypedEvent): string {
  const fields = [`"payload":${JSON.stringify(payload)}`]
  if (type.trim() !== '') fields.push(`"type":${JSON.stringify(type.trim())}`)
  if (tags.trim() !== '') fields.push(`"tags":${JSON.stringify(tagsOfText(tags))}`)
  if (metadata.trim() !== '') {
    if (!isJsonObject(metadata))
      throw new Error('The metadata must be a JSON object, such as {"schemaVersion": 2}')
    // The text stays as it is, because JSON.parse would round a long number that the server refuses.
    fields.push(`"metadata":${metadata}`)
  }
  return `{"entries":[{"topic":${JSON.stringify(topic)},"events":[{${fields.join()}}]}]}`
}

function isJsonObject(text: string): boolean {
  try {
    JSON.parse(text)
    return text.trimStart().startsWith('{')
  } catch {
    return false
  }
}
