/**
 * The step of a repair that rebuilds the two indexes which span all topics. It runs once the new log (`target`) has all
 * its *blocks*, the stored values with consecutive events of one topic, and goes through them in the order of their
 * ids.
 *
 * An entry of `commits` lists the topics and last ids of some blocks, so that a read of the whole log finds them in
 * order. Its key is the id at which it ends. The entries need not match the original writes.
 *
 * The label index maps the hash of each *label*, a type or a tag, to the blocks that have it. A *section* is that index
 * for a range of ids. It is stored in 2 ^ `partBits` *parts*, and the first bits of a hash select its part.
 */
import { type BlockName, encodeCommit } from '../../../format/commit-record.js'
import { distribute, partBitsFor, withoutFrequent } from '../../../labels/label-parts.js'
import { encodePart, encodeSection, partKey, sectionKey } from '../../../labels/label-records.js'
import { RecentLabels } from '../../../labels/recent-labels.js'
import { blocksPerEntryMax } from '../../../append/tuning.js'
import { recentLabelBlocksMax, recentLabelsMax } from '../../merges/tuning.js'
import type { Rebuild } from './rebuild.js'

/**
 * `logLastId` is the highest id that the damaged log has assigned, maybe to an event that is gone. The last commit gets
 * it as its key, because a log that opens continues behind that key, and must not assign the id again.
 */
export async function writeCommitsAndLabels(rebuild: Rebuild, logLastId: bigint): Promise<void> {
  const { order, target, keyspaces } = rebuild
  const pendingBlocks: BlockName[] = []
  const writeCommit = (id: bigint): Promise<void> =>
    target.put(keyspaces.commits.idKey(id), encodeCommit(pendingBlocks.splice(0)))
  const labels = new RecentLabels()
  for await (const { topic, lastId, hashes } of order.blocks()) {
    if (pendingBlocks.length === blocksPerEntryMax) await writeCommit(pendingBlocks.at(-1)!.lastId)
    pendingBlocks.push({ topic, lastId })
    if (hashes.length > 0) labels.add({ id: lastId, hashes })
    if (labels.count >= recentLabelsMax || labels.blockCount >= recentLabelBlocksMax) {
      await writeSection(rebuild, labels)
    }
  }
  if (logLastId > 0n) await writeCommit(logLastId)
  await writeSection(rebuild, labels)
}

/**
 * Stores the collected labels as a section of the lowest level, and empties `labels`. The new log merges sections
 * later. For a label that many blocks have, `withoutFrequent` keeps only the first and the last of them.
 */
async function writeSection({ target, keyspaces }: Rebuild, labels: RecentLabels): Promise<void> {
  const { lastId, blockCount: blocks, count } = labels
  if (lastId === undefined) return
  const section = { level: 1, lastId, blocks, partBits: partBitsFor(count) }
  for (const [index, part] of distribute(labels.all(), 0, section.partBits).entries()) {
    if (part.hashes.length === 0) continue
    await target.put(
      partKey(keyspaces.labels, section, index),
      encodePart(withoutFrequent(part, blocks)),
    )
  }
  await target.put(sectionKey(keyspaces.labels, 's', section), encodeSection(section))
  labels.dropTo(lastId)
}
