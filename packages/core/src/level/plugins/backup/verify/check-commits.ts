/**
 * The phase of `verify` for the `commits` sublevel, each of whose entries lists the blocks of one write. It first
 * compares a checksum of the listed blocks with one of the stored blocks, and looks up single entries only if they
 * differ.
 */
import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import { decodeCommit } from '../../../format/commit-record.js'
import { appendId, trailingId } from '../../../store/keyspace.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { RecordSum } from './record-sum.js'
import { type Problem, type VerifyReads, problem } from './verify-reads.js'
import { decoded } from '../../../store/stored-entry.js'

/** Checks that the commits list exactly the blocks that exist, whose sum is `blocks`. */
export async function* checkCommits(
  reads: VerifyReads,
  blocks: RecordSum,
): AsyncGenerator<VerifyStep> {
  const listed = new RecordSum()
  let before = 0n
  for await (const entry of reads.walk(reads.keyspaces.commits, 'commits')) {
    if (!Array.isArray(entry)) {
      yield entry
      continue
    }
    const [key, value] = entry
    const names = decoded(() => decodeCommit(value))
    if (names instanceof Error) {
      yield problem('commits', undefined, key, `The commit cannot be read: ${names.message}`)
      continue
    }
    for (const { topic, lastId } of names) {
      listed.add(topic, lastId)
      if (lastId <= before || lastId > trailingId(key)) {
        yield problem('commits', topic, key, 'The commit does not list its blocks in order')
      }
      before = lastId
    }
    before = trailingId(key)
  }
  if (listed.equals(blocks)) return
  yield* reads.each(reads.keyspaces.commits, 'commits', (entry) => missingBlocks(reads, entry))
  yield* unlistedBlocks(reads)
}

async function missingBlocks(reads: VerifyReads, [key, value]: StoreEntry): Promise<Problem[]> {
  const { events } = reads.keyspaces
  const names = decoded(() => decodeCommit(value))
  if (names instanceof Error) return []
  const problems: Problem[] = []
  for (const { topic, lastId } of names) {
    const block = await reads.get(appendId(events.topicPrefix(topic), lastId))
    if (block !== undefined) continue
    const message = `The commit lists block ${lastId}, which is missing`
    problems.push(problem('commits', topic, key, message))
  }
  return problems
}

async function* unlistedBlocks(reads: VerifyReads): AsyncGenerator<VerifyStep> {
  const { events, commits } = reads.keyspaces
  for await (const entry of reads.walk(events, 'commits')) {
    if (!Array.isArray(entry)) {
      yield entry
      continue
    }
    const [key] = entry
    const { topic, id } = events.topicAndId(key)
    const found = await reads.first({ gte: commits.idKey(id), lt: commits.range().lt! })
    const names = found && decoded(() => decodeCommit(found[1]))
    if (names instanceof Error) continue
    if (names?.some((name) => name.topic === topic && name.lastId === id)) continue
    yield problem('events', topic, key, 'No commit lists this block')
  }
}
