/**
 * The mark of an event whose payload is the output of its schema: `VERSION:CHECKSUM:KINDS` in the metadata. The checksum
 * ties the mark to the type and the payload, so it means nothing on an event that has only copied the metadata.
 */
import type { LogEvent } from '@goethe/core'
import type { Field } from './data-fields.js'

/** A text under a name in lower case comes back unchanged from a CloudEvent. */
export const markName = 'schemaoutput'

/**
 * This field is true beside the mark of a transformed output that has every field which its schema requires as input.
 * If a later schema misses a field in that output, it is therefore a new field, and not one that a transform has renamed.
 */
export const keptFieldsName = 'schemakeptfields'

/** The field of a `TrialNote`, beside the mark of a transformed output. */
export const trialNoteName = 'schemafields'

/** The keys of a record are fields too, and the metadata has a limit. */
const notedFieldsMax = 500

/**
 * The fields that the schema of an append has looked for in vain in its own output, and those that it has added to it.
 * Any other such field of a later schema is new. The text has a checksum for each field, after their count.
 */
export class TrialNote {
  static readonly empty: TrialNote = new TrialNote([])
  readonly #checksums: Set<string>

  private constructor(checksums: readonly string[]) {
    this.#checksums = new Set(checksums)
  }

  static of(text: unknown): TrialNote | undefined {
    return typeof text === 'string' ? new TrialNote(text.split(/[:,]/).slice(1)) : undefined
  }

  static textOf(absent: readonly Field[], added: readonly Field[]): string | undefined {
    const checksums = [
      ...absent.map(({ name }) => checksumOf('absent', name)),
      ...added.map(({ name }) => checksumOf('added', name)),
    ]
    return checksums.length > notedFieldsMax ? undefined : `${checksums.length}:${checksums.join()}`
  }

  wasAbsent(name: string): boolean {
    return this.#checksums.has(checksumOf('absent', name))
  }

  wasAdded(name: string): boolean {
    return this.#checksums.has(checksumOf('added', name))
  }
}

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
function checksumOf(type: string, json: string): string {
  const text = `${type}:${json}`
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return (hash >>> 0).toString(16)
}
