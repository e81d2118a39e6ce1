/**
 * The last event of an append stores its idempotency key as *hidden tags* after its own, so the key goes wherever
 * the event goes. These tags begin with a control character, which no caller can write or search for. Beside a hash of
 * the key, they have a *digest* of the append's content, and its *shape*: the numbers of its events and entries.
 */
import { timeTagMark } from '../api/carried-time.js'
import { EventAttributes } from '../api/event-attributes.js'

/** The first characters of the tags; docs/internals/storage.md describes the rest. */
export const keyTagMarks = { key: '\u0001', shape: '\u0002', digest: '\u0003' } as const

/**
 * The fingerprint of a decision begins with this. It leaves out the events, because the same command may decide on other
 * ones in another process. If nothing follows, the log adds the query of the call's condition.
 */
export const decisionFingerprint = 'goethe:decide'

/** A class of its own, so that other events pay nothing for keys. */
class KeyedAttributes extends EventAttributes {
  readonly #storedTags: readonly string[]

  constructor(type: string | undefined, stored: readonly string[], json: string | undefined) {
    super(type, ownTagsOf(stored), json)
    this.#storedTags = stored
  }

  override get storedTags(): readonly string[] {
    // A test framework's copy has no private fields.
    return #storedTags in (this as object) ? this.#storedTags : this.tags
  }
}

/** The time is an ordinary property, so that clones keep it, and comparisons in tests see it. */
class TimedAttributes extends KeyedAttributes {
  readonly timeMs: number

  constructor(type: string | undefined, stored: readonly string[], json: string | undefined) {
    super(type, stored, json)
    this.timeMs = msOfTag(stored[stored.length - 1]!)
  }
}

function ownTagsOf(stored: readonly string[]): string[] {
  let count = 0
  while (!isHiddenTag(stored[count]!)) count++
  return stored.slice(0, count)
}

/** `Number` takes several times as long. */
function msOfTag(tag: string): number {
  const isNegative = tag[1] === '-'
  let ms = 0
  for (let at = isNegative ? 2 : 1; at < tag.length; at++) ms = 10 * ms + tag.charCodeAt(at) - 0x30
  return isNegative ? -ms : ms
}

/** Creates attributes from the tags as a block has them. */
export function storedAttributes(
  type: string | undefined,
  tags: readonly string[],
  metadataJson: string | undefined,
): EventAttributes {
  if (tags.length === 0 || !isHiddenTag(tags[tags.length - 1]!))
    return new EventAttributes(type, tags, metadataJson)
  return tags[tags.length - 1]![0] === timeTagMark
    ? new TimedAttributes(type, tags, metadataJson)
    : new KeyedAttributes(type, tags, metadataJson)
}

/** The hidden tags that outlast a redaction. The digest of a key goes, because it could confirm a guess of the content. */
export function lastingKeyTags(attributes: EventAttributes | undefined): string[] {
  return (attributes?.storedTags ?? []).filter(
    (tag) => isHiddenTag(tag) && tag[0] !== keyTagMarks.digest,
  )
}

/** Whether a tag is the first one of an idempotency key. */
export function isKeyTag(tag: string): boolean {
  return tag[0] === keyTagMarks.key
}

const [shapeByte, digestByte, timeByte] = [keyTagMarks.shape, keyTagMarks.digest, timeTagMark].map(
  (mark) => mark.charCodeAt(0),
)

/** Tells by its first byte whether a query can name a tag. No index needs the shape or the digest of a key, or a time. */
export function isSearchedTag(firstByte: number): boolean {
  return firstByte !== shapeByte && firstByte !== digestByte && firstByte !== timeByte
}

/** Whether a tag belongs to an idempotency key, or to the time of an event (`time-tags.ts`). */
export function isHiddenTag(tag: string): boolean {
  return tag.charCodeAt(0) < 0x20
}
