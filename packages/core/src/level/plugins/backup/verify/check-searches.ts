/**
 * Checks that queries and readers of several topics find every event: the label index has its type and its
 * tags, and the commit of a merged block has its id. Both may name more, because trims and redactions
 * leave them as they are. So checksums cannot compare them with the blocks, and this check reads the blocks in the
 * order of the log.
 *
 * The entry of a commit lists its blocks. A *merged* block joins small blocks of one topic, so its ids are not
 * consecutive, and the entry has them as distances from the first id. A *label* is a type or a tag.
 */
import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import type { Block } from '../../../../contract/format/block.js'
import { type BlockName, decodeCommit } from '../../../format/commit-record.js'
import { isSearchedTag } from '../../../../contract/format/key-tags.js'
import { labelHash } from '../../../../contract/format/label-hash.js'
import { distancesOf } from '../../../../contract/format/merged-ids.js'
import { appendId, trailingId } from '../../../store/keyspace.js'
import { blockAt, decoded } from '../../../store/stored-entry.js'
import { bytesOfText } from '../../../../contract/text/utf8.js'
import { IndexedLabels } from './indexed-labels.js'
import { type VerifyReads, problem } from './verify-reads.js'

/** Each of them may be large. */
const blocksAtATime = 64

interface ListedBlock {
  name: BlockName
  key: Uint8Array
  commit: { key: Uint8Array; afterId: bigint; hasOneTopic: boolean }
}

export async function* checkSearches(reads: VerifyReads): AsyncGenerator<VerifyStep> {
  let labels = new IndexedLabels(reads)
  for await (const step of listedBlocks(reads)) {
    if (!Array.isArray(step)) {
      yield step
      continue
    }
    const values = await reads.getMany(step.map(({ key }) => key))
    for (const [at, listed] of step.entries()) {
      const { name, key, commit } = listed
      const block = blockAt(name.topic, key, values[at])
      // The check of the blocks reports those that cannot be read.
      if (block instanceof Error) continue
      if (!hasCorrectIds(block, listed)) {
        const message = `The commit has wrong ids for block ${name.lastId}`
        yield problem('commits', name.topic, commit.key, message)
      }
      if (await isIndexed(labels, block, commit.afterId)) continue
      // A store without snapshots may change between two reads.
      if (!reads.isOneMoment) {
        // The log may have replaced the entries while they were read.
        labels = new IndexedLabels(reads)
        if (await isIndexed(labels, block, commit.afterId)) continue
        if ((await reads.get(key)) === undefined) continue
      }
      const message = `The label index lacks types or tags of sequences ${block.firstSequence} to ${block.lastSequence}`
      yield problem('labels', name.topic, key, message)
    }
  }
}

async function* listedBlocks(reads: VerifyReads): AsyncGenerator<ListedBlock[] | VerifyStep> {
  const { commits, events } = reads.keyspaces
  const listed: ListedBlock[] = []
  let afterId = -1n
  for await (const step of reads.walk(commits, 'index')) {
    if (!Array.isArray(step)) {
      if (step.type === 'progress') yield step
      continue
    }
    const [key, value] = step
    const read = decoded(() => decodeCommit(value))
    const names = read instanceof Error ? [] : read
    const hasOneTopic = names.every(({ topic }) => topic === names[0]!.topic)
    const commit = { key, afterId, hasOneTopic }
    for (const name of names) {
      listed.push({ name, key: appendId(events.topicPrefix(name.topic), name.lastId), commit })
      if (listed.length === blocksAtATime) yield listed.splice(0)
    }
    afterId = trailingId(key)
  }
  yield listed
}

function hasCorrectIds(block: Block, { name: { merged }, commit }: ListedBlock): boolean {
  if (block.firstId <= commit.afterId) return false
  if (merged === undefined) return !block.isMerged
  if (merged.firstId > block.firstId) return false
  if (merged.ids.length === 0 && (commit.hasOneTopic || !block.hasAttributes)) return true
  // A trim may have removed the first events.
  const distances = distancesOf(merged.ids).slice(-block.count)
  return (
    distances.length === block.count &&
    distances.every((distance, at) => Number(block.idAt(at) - merged.firstId) === distance)
  )
}

async function isIndexed(labels: IndexedLabels, block: Block, afterId: bigint): Promise<boolean> {
  if (!block.hasAttributes) return true
  await labels.cover(afterId, block.lastId)
  return decoded(() => hasAllLabels(labels, block)) !== false
}

function hasAllLabels(labels: IndexedLabels, block: Block): boolean {
  const { lastId, attributes } = block
  // With `true`, the hashes leave out the hidden tags that no query can name. `isSearchedTag` does the same below.
  if (!block.isMerged) return attributes!.hashes(true).every((hash) => labels.has(hash, lastId))
  const events = block.events()
  // The label index knows an event by the end of the small block that it came from, whose ids are consecutive.
  const isFound = (kind: 'type' | 'tag', label: string, index: number): boolean => {
    const hash = labelHash(kind, bytesOfText(label))
    for (let at = index, { id } = events[index]!; events[at]?.id === id; at++, id++) {
      if (labels.has(hash, id)) return true
    }
    return false
  }
  return events.every(({ type, attributes }, index) => {
    if (type !== undefined && !isFound('type', type, index)) return false
    return (attributes?.storedTags ?? []).every(
      (tag) => !isSearchedTag(tag.charCodeAt(0)) || isFound('tag', tag, index),
    )
  })
}
