/**
 * The objects of a bucket. Each is a line with a hash and a header in JSON, and then a body; `seal` builds that. See
 * docs/internals/storage.md.
 *
 * - A *link* is a numbered upload, with the log's changes or a message of the writer. It has the hash of the link
 *   before, so the links form a *chain*.
 * - A *checkpoint* is a full copy of the log as of one link. Its entries are stored in *parts*.
 * - A *roll* is a copy of consecutive small links in one object, which saves a restore requests.
 * - A *turn* is the time for which one process is the writer. A *knock* is another process's request to replace it.
 * - A *collection* deletes the objects that precede a checkpoint.
 */
import { createHash } from 'node:crypto'
import type { Bucket } from '../objects/bucket.js'
import { names } from './names.js'
import { bucketError } from '../objects/bucket-error.js'

export interface LinkHeader {
  readonly number: number
  /**
   * Only 'data' has a body. 'claim' begins the turn of a writer, and 'released' ends it. 'staying' refuses a
   * knock, takes a release back, or ends a purge. 'checkpoint' says that the checkpoint with this number may follow.
   */
  readonly kind: 'data' | 'claim' | 'released' | 'staying' | 'checkpoint'
  /** A random name that all links of this chain share. */
  readonly chain: string
  /** The id of the log, once it has one. */
  readonly log?: string | undefined
  /** The token of the writer's turn. */
  readonly writer: string
  /** In UNIX milliseconds of the writer's clock. All writes in the link happened before. */
  readonly time: number
  /** The links before this one have all writes that were acknowledged before this time. */
  readonly since?: number | undefined
  /** In a link without changes: the `since` of the last link with changes, or of the first link. */
  readonly idleSince?: number | undefined
  /** True if the writer acknowledges a write only when the chain has it. */
  readonly acknowledges?: true | undefined
  /** The hash of the link before. */
  readonly previous: string
  /** The last link before which writes are missing, or 0. Data follows it only when a checkpoint has them. */
  readonly gap: number
  /** The cost of restoring the links since the last checkpoint: their bytes, plus a fixed amount for each. */
  readonly weight: number
  /** A collection has deleted what precedes the checkpoint with this number. */
  readonly collected?: number | undefined
  /** How far the chain has the writes of its source. Undefined if the source gets these writes from the link. */
  readonly position?: unknown
  /** The id of the knock that the link answers. */
  readonly answers?: string | undefined
  /** How many turns in a row have ended before their checkpoint or collection did. */
  readonly unfinished?: number | undefined
}

/** A header with its hash, which also covers the body. */
export interface Link extends LinkHeader {
  readonly hash: string
}

export interface LoadedLink {
  readonly link: Link
  readonly body: Buffer
}

/** A full copy of the log's entries as of a link. */
export interface Checkpoint {
  readonly link: Link
  /** The hash of each part. */
  readonly parts: readonly string[]
  /** Bytes of all parts. */
  readonly bytes: number
}

/** A writer that continues the chain behind this link has no unshipped write from before this time. */
export function idleSinceOf({ idleSince, since, time }: LinkHeader): number {
  return idleSince ?? since ?? time
}

const format = 1
const hashLength = 32
export const noBody = Buffer.alloc(0)

export function seal(header: object, body: Uint8Array = noBody): { bytes: Buffer; hash: string } {
  const line = Buffer.from(` ${JSON.stringify({ format, ...header })}\n`)
  const hash = hashOf(line, body)
  return { bytes: Buffer.concat([Buffer.from(hash), line, body]), hash }
}

/** True if the bytes begin as `seal` begins them. Their end may be missing. */
export function beginsSealed(bytes: Buffer | undefined): boolean {
  return /^[\da-f]{32} \{"format":\d/.test(bytes?.toString('latin1', 0, 2 * hashLength) ?? '')
}

/** Throws GOETHE_CORRUPT and GOETHE_FORMAT. */
export function unseal<Header>(
  bucket: Bucket,
  name: string,
  bytes: Buffer,
): { header: Header; hash: string; body: Buffer } {
  const hash = bytes.toString('latin1', 0, hashLength)
  if (hash !== hashOf(bytes.subarray(hashLength)))
    throw bucket.damage(name, 'does not match its hash')
  const end = bytes.indexOf('\n')
  const { format: found, ...header } = JSON.parse(bytes.toString('utf8', hashLength, end)) as {
    format: number
  }
  if (found !== format) {
    throw bucketError(
      'GOETHE_FORMAT',
      `The bucket ${bucket.url} has format ${found}, but this version of Goethe reads format ${format}; upgrade Goethe`,
    )
  }
  return { header: header as Header, hash, body: bytes.subarray(end + 1) }
}

export function decodeLink(bucket: Bucket, number: number, bytes: Buffer): LoadedLink {
  const { header, hash, body } = unseal<LinkHeader>(bucket, names.link(number), bytes)
  if (header.number !== number) throw bucket.damage(names.link(number), 'has another number')
  return { link: { ...header, hash }, body }
}

export async function getLink(bucket: Bucket, number: number): Promise<LoadedLink | undefined> {
  const bytes = await bucket.get(names.link(number))
  return bytes && decodeLink(bucket, number, bytes)
}

export async function getCheckpoint(
  bucket: Bucket,
  number: number,
): Promise<Checkpoint | undefined> {
  const name = names.checkpoint(number)
  const bytes = await bucket.get(name)
  const checkpoint = bytes && unseal<Checkpoint>(bucket, name, bytes).header
  if (checkpoint && checkpoint.link.number !== number)
    throw bucket.damage(name, 'has another number')
  return checkpoint
}

/** Resolves with the body. Rejects with GOETHE_CORRUPT. */
export async function getPart(
  bucket: Bucket,
  { link, parts }: Checkpoint,
  index: number,
): Promise<Buffer> {
  const name = names.part(link.number, index)
  const bytes = await bucket.get(name)
  if (bytes === undefined) throw bucket.damage(name, 'is missing')
  const { hash, body } = unseal(bucket, name, bytes)
  if (hash !== parts[index]) throw bucket.damage(name, 'belongs to another checkpoint')
  return body
}

/** A roll has links as they are stored. */
export function encodeRoll(links: readonly Buffer[]): Buffer {
  return seal({ sizes: links.map(({ length }) => length) }, Buffer.concat(links)).bytes
}

export function decodeRoll(bucket: Bucket, name: string, bytes: Buffer): Buffer[] {
  const { header, body } = unseal<{ sizes: number[] }>(bucket, name, bytes)
  let at = 0
  return header.sizes.map((size) => body.subarray(at, (at += size)))
}

function hashOf(...parts: Uint8Array[]): string {
  const hash = createHash('sha256')
  for (const part of parts) hash.update(part)
  return hash.digest('hex').slice(0, hashLength)
}
