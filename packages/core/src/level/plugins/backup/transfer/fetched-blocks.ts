/** Reads the blocks of a commit for an export. An imported event may have a block of its own, so one read fetches many. */
import type { Block } from '../../../../contract/format/block.js'
import type { BlockName } from '../../../format/commit-record.js'
import type { DatabaseSnapshot } from '../../../store/database.js'
import type { Store } from '../../../store/store.js'
import { blockAt } from '../../../store/stored-entry.js'
import { blocksPerEntryMax } from '../../../append/tuning.js'

export interface FetchedBlock {
  readonly name: BlockName
  readonly isFound: boolean
  /** The verified block, or an error if it is damaged or missing. */
  readonly block: Block | Error
}

/**
 * A read takes only blocks of one commit, and no more than one frame of the export holds. So the size of a commit bounds
 * its bytes. An estimate from earlier blocks would not, because large events may follow small ones.
 */
export async function* fetchBlocks(
  store: Store,
  namesOfCommit: readonly BlockName[],
  snapshot: DatabaseSnapshot | undefined,
): AsyncGenerator<FetchedBlock[]> {
  for (let from = 0; from < namesOfCommit.length; from += blocksPerEntryMax) {
    const names = namesOfCommit.slice(from, from + blocksPerEntryMax)
    const keys = store.keyspaces.events.blockKeys(names)
    const values = await store.getMany(keys, snapshot)
    yield names.map((name, at) => ({
      name,
      isFound: values[at] !== undefined,
      block: blockAt(name.topic, keys[at]!, values[at]),
    }))
  }
}
