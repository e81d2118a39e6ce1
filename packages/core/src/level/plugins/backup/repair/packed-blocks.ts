/**
 * The step of a repair that restores damaged and lost blocks within the damaged store (`remains`), from their packs. A
 * *pack* is a second copy of many small blocks. The batch that removes or replaces a block deletes its pack. So unless
 * such a deletion may be lost, a pack has the last version of each of its blocks.
 */
import type { Block } from '../../../../contract/format/block.js'
import { blocksOfPack, keysFrom, spanOfKey } from '../../../store/pack-entries.js'
import type { Rebuild } from './rebuild.js'
import type { Remnant } from './remains.js'
import { intactBlock } from './topic-evidence.js'

export async function restorePackedBlocks({ remains, keyspaces, target }: Rebuild): Promise<void> {
  for await (const pack of remains.scan(keysFrom(target.store, 'pack:', 0n))) {
    const value = pack.state === 'stored' && !pack.isDoubtful ? await pack.read() : undefined
    const blocks = value && (await blocksOfPack(target.store, spanOfKey(pack.key), value))
    if (blocks === undefined || blocks instanceof Error) continue
    const copies: [key: Uint8Array, value: Uint8Array][] = []
    for (const [at, key] of keyspaces.events.blockKeys(blocks).entries()) {
      const block = blocks[at]!
      if (await needsCopy(await remains.get(key), block)) copies.push([key, block.bytes])
    }
    await remains.restore(copies)
  }
}

async function needsCopy(remnant: Remnant, { topic }: Block): Promise<boolean> {
  if (remnant.isDoubtful || remnant.state === 'outdated') return true
  return remnant.state === 'stored' && (await intactBlock(topic, remnant)) === undefined
}
