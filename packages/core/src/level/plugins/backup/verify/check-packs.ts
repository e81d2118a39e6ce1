import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import type { Block } from '../../../../contract/format/block.js'
import { decodeCommit } from '../../../format/commit-record.js'
import type { IdSpan } from '../../../format/pack.js'
import { compareBytes } from '../../../store/keyspace.js'
import { blocksOfPack, keysFrom, spanOfKey } from '../../../store/pack-entries.js'
import type { Store } from '../../../store/store.js'
import { decoded } from '../../../store/stored-entry.js'
import { type VerifyReads, problem } from './verify-reads.js'

/** A *pack* is a second copy of the blocks of consecutive commits. This checks that each has exactly those blocks. */
export async function* checkPacks(store: Store, reads: VerifyReads): AsyncGenerator<VerifyStep> {
  for await (const [key, value] of reads.entries(keysFrom(store, 'pack:', 0n))) {
    const span = spanOfKey(key)
    const blocks = await blocksOfPack(store, span, value)
    if (blocks instanceof Error)
      yield problem('meta', undefined, key, `The pack cannot be read: ${blocks.message}`)
    else if (
      blocks.length !== (await countListed(reads, span)) ||
      !(await areStored(reads, blocks))
    )
      yield problem('meta', undefined, key, 'The pack differs from the blocks of its commits')
    yield reads.progress('records')
  }
}

async function countListed(reads: VerifyReads, { firstId, lastId }: IdSpan): Promise<number> {
  const { commits } = reads.keyspaces
  const range = { gte: commits.idKey(firstId), lte: commits.idKey(lastId) }
  let count = 0
  for await (const [, value] of reads.entries(range)) {
    const names = decoded(() => decodeCommit(value))
    if (!(names instanceof Error)) count += names.length
  }
  return count
}

async function areStored(reads: VerifyReads, blocks: readonly Block[]): Promise<boolean> {
  const values = await reads.getMany(reads.keyspaces.events.blockKeys(blocks))
  return values.every((value, at) => value && compareBytes(value, blocks[at]!.bytes) === 0)
}
