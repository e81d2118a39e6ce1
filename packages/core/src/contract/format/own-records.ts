/**
 * The names under which the log and its server keep their own records: some members of metadata, and
 * some topics. An append renames a member that looks like a record, and a server lets its callers
 * only read the topics. So readers can trust what is stored under these names.
 */

/** The topics with the state of Durable Streams start with this. */
export const ownTopicPrefix = '.stream/'

/** The tags by which a server finds what the writers of a Durable Stream did last. */
export const streamTags = { producerPrefix: 'stream-producer:', seq: 'stream-seq' } as const

type Members = Readonly<Record<string, unknown>>

/** Whether a member would act as a record. Programs may use the names for other values. */
const recordTests = new Map<string, (value: unknown, tags: readonly string[]) => boolean>([
  ['deadLetter', (value) => typeof (value as Members | null)?.['consumer'] === 'string'],
  ['redacted', (value) => typeof value === 'object' && Object.hasOwn(value ?? {}, 'at')],
  ['producerSeq', (_, tags) => tags.some((tag) => tag.startsWith(streamTags.producerPrefix))],
  ['streamSeq', (_, tags) => tags.includes(streamTags.seq)],
  ['expiresWithStream', (value) => value === true],
])

export function isOwnTopic(topic: string): boolean {
  return topic.startsWith(ownTopicPrefix)
}

/** False for nearly all metadata, and quick enough for every append. */
export function mayHaveRecords(metadata: object): boolean {
  return (
    'deadLetter' in metadata ||
    'redacted' in metadata ||
    'producerSeq' in metadata ||
    'streamSeq' in metadata ||
    'expiresWithStream' in metadata ||
    'toJSON' in metadata
  )
}

/** Whether parsed metadata has a record, in an event with these tags. */
export function hasRecords(metadata: Members, tags: readonly string[]): boolean {
  return mayHaveRecords(metadata) && recordNames(metadata, tags).length > 0
}

/** Renames the records in the JSON of metadata: `deadLetter` to `copiedDeadLetter`, and so on. */
export function withRecordsRenamed(json: string, tags: readonly string[]): string {
  const metadata = JSON.parse(json) as Members
  const records = recordNames(metadata, tags)
  if (records.length === 0) return json
  const copies = records.map(nameOfCopy)
  const members = Object.entries(metadata)
    .filter(([name]) => !copies.includes(name))
    .map(([name, value]) => [records.includes(name) ? nameOfCopy(name) : name, value])
  return JSON.stringify(Object.fromEntries(members))
}

function recordNames(metadata: Members, tags: readonly string[]): string[] {
  return Object.keys(metadata).filter((name) => recordTests.get(name)?.(metadata[name], tags))
}

function nameOfCopy(name: string): string {
  return `copied${name[0]!.toUpperCase()}${name.slice(1)}`
}
