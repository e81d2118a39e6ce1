/**
 * For a repair: rebuilds a damaged block that a background merge has made of small ones, from the old copies of those
 * in the damaged store (`remains`). The copies may have events that were trimmed, deleted or redacted since. So the
 * result counts only if it has the length and the checksum of the damaged block.
 */
import { Block } from '../../../../contract/format/block.js'
import { BlockError } from '../../../../contract/format/block-error.js'
import { encodeEvents } from '../../../../contract/format/block-parts.js'
import { crc32 } from '../../../../contract/format/crc32.js'
import { appendId } from '../../../store/keyspace.js'
import type { Rebuild } from './rebuild.js'
import { type Remnant, exists } from './remains.js'

/** The block has no event up to `afterId`. Resolves with undefined unless copies of all its events are left. */
export async function mergedAgain(
  { remains, keyspaces }: Rebuild,
  topic: string,
  damaged: Remnant,
  afterId: bigint,
): Promise<Block | undefined> {
  const { proof, state, isDoubtful } = damaged
  // The checksum must be that of the last version.
  if (proof === undefined || state !== 'stored' || isDoubtful) return undefined
  const gt = appendId(keyspaces.events.topicPrefix(topic), afterId)
  const parts: Block[] = []
  let payloadBytes = 0
  for await (const remnant of remains.scan({ gt, lte: damaged.key, reverse: true })) {
    // A compaction deletes other keys, to mark its range.
    if (remnant.key.length !== gt.length) continue
    const later = parts.at(-1)
    if (later !== undefined && (exists(remnant) || payloadBytes > proof.length)) break
    const part = await intactCopy(topic, remnant)
    // The copy from before a trim is a merged block itself, which has the events of earlier keys.
    if (later !== undefined && (part === undefined || part.lastId >= later.firstId)) continue
    if (part === undefined) return undefined
    if (later !== undefined && part.lastSequence + 1 !== later.firstSequence) break
    parts.push(part)
    payloadBytes += part.payloadBytes
  }
  const events = parts.reverse().flatMap((part) => part.events())
  const kept = events.filter(({ id }) => id > afterId)
  if (kept.length === 0) return undefined
  const bytes = encodeEvents(kept, { isMerged: true })
  const isSame = bytes.length === proof.length && crc32(bytes) === proof.checksum
  return isSame ? new Block(topic, bytes) : undefined
}

async function intactCopy(topic: string, remnant: Remnant): Promise<Block | undefined> {
  for await (const bytes of remnant.copies()) {
    try {
      return Block.decode(topic, bytes)
    } catch (error) {
      if (!(error instanceof BlockError)) throw error
    }
  }
  return undefined
}
