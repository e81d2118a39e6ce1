/**
 * The mark of an event whose payload is the output of its schema: `VERSION:CHECKSUM:KINDS` in the metadata. The checksum
 * ties the mark to the type and the payload, so it means nothing on an event that has only copied the metadata.
 */
import type { LogEvent } from '@goethe/core'

/** A text under a name in lower case comes back unchanged from a CloudEvent. */
export const markName = 'schemaoutput'

export interface OutputMark {
  readonly version: number
  /** The JSON of `Kinds`. Empty for plain JSON. */
  readonly kinds: string
}

export function markText(type: string, json: string, { version, kinds }: OutputMark): string {
  return `${version}:${checksumOf(type, json)}:${kinds}`
}

/** The `schemaVersion` of an output that the schema would change. Earlier releases refuse it, because it is no number. */
export function outputVersion(version: number): string {
  return `${version} (output)`
}

/** Undefined unless the event has a mark that was made for it. */
export function markOf(event: LogEvent): OutputMark | undefined {
  const text = event.metadata?.[markName]
  if (typeof text !== 'string' || event.redacted !== undefined) return undefined
  const [head, version, checksum] = /^(\d+):(\w+):/.exec(text) ?? []
  if (head === undefined || checksum !== checksumOf(event.type!, event.text())) return undefined
  return { version: Number(version), kinds: text.slice(head.length) }
}

/** FNV-1a over the units of UTF-16. It notices mistakes, and is no signature. */
export function checksumOf(type: string, json: string): string {
  const text = `${type}:${json}`
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return (hash >>> 0).toString(16)
}
