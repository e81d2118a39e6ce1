/**
 * Rebuilds the `times` sublevel, the index of the events whose times are out of order, from the blocks. It writes a
 * sorted section whenever it has collected enough entries. The log must not be open, and its blocks must be intact.
 */
import { KeptIds } from '../read/kept-ids.js'
import { decodeBlock } from '../read/topic-scan.js'
import type { BatchWriter } from '../store/batch-writer.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import { trailingId } from '../store/keyspace.js'
import { type ListedEvent, listedEventsOf } from '../times/listed-event.js'
import { newSection } from '../times/new-section.js'
import { lastIdOperations } from '../times/time-records.js'
import { notedEntriesMax } from '../times/tuning.js'

export async function rebuildTimes(
  batch: BatchWriter,
  intervalNs: bigint,
  isCompact: boolean,
): Promise<void> {
  const { store } = batch
  const { times, commits, events } = store.keyspaces
  for await (const [key] of store.scan(times.range(), { keysOnly: true }))
    await batch.add([{ type: 'del', key }])
  const keptIds = new KeptIds(store)
  const listed: ListedEvent[] = []
  let [entries, lastId] = [0, 0n]
  const write = async (): Promise<void> => {
    // The new totals build on the stored ones.
    await batch.flush()
    const all = listed.splice(0)
    entries = 0
    await batch.add(lastIdOperations(times, all))
    await batch.add(await newSection(store, intervalNs, lastId, { all, kept: all }, isCompact))
  }
  for await (const commit of store.scan(commits.range())) {
    const names = await blocksOfCommit(store, commit)
    const keys = events.blockKeys(names)
    for (const [at, { topic }] of names.entries()) {
      const value = await store.get(keys[at]!)
      if (value === undefined) continue
      const firstId = keptIds.peek(topic) ?? (await keptIds.load(topic))
      for (const event of listedEventsOf(decodeBlock(topic, keys[at]!, value), firstId)) {
        listed.push(event)
        entries += event.lists.length
      }
    }
    lastId = trailingId(commit[0])
    if (entries >= notedEntriesMax) await write()
  }
  await write()
}
