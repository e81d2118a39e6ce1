/** Writes what follows from the blocks in the order of the log: its commits, and the label index. */
import { type BlockName, encodeCommit } from '../../../format/commit-record.js'
import { distribute, partBitsFor, withoutFrequent } from '../../../labels/label-parts.js'
import { encodePart, encodeSection, partKey, sectionKey } from '../../../labels/label-records.js'
import { RecentLabels } from '../../../labels/recent-labels.js'
import { blocksPerEntryMax } from '../../../append/tuning.js'
import { recentLabelBlocksMax, recentLabelsMax } from '../../merges/tuning.js'
import type { Rebuild } from './rebuild.js'

/** `logLastId` may be that of an event that is gone. The last commit keeps it from being assigned again. */
export async function writeCommitsAndLabels(rebuild: Rebuild, logLastId: bigint): Promise<void> {
  const { order, target, keyspaces } = rebuild
  const names: BlockName[] = []
  const commit = (id: bigint): Promise<void> =>
    target.put(keyspaces.commits.idKey(id), encodeCommit(names.splice(0)))
  const labels = new RecentLabels()
  for await (const { topic, lastId, hashes } of order.blocks()) {
    if (names.length === blocksPerEntryMax) await commit(names.at(-1)!.lastId)
    names.push({ topic, lastId })
    if (hashes.length > 0) labels.add({ id: lastId, hashes })
    if (labels.count >= recentLabelsMax || labels.blockCount >= recentLabelBlocksMax) {
      await writeSection(rebuild, labels)
    }
  }
  if (logLastId > 0n) await commit(logLastId)
  await writeSection(rebuild, labels)
}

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
