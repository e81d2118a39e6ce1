import { Block } from '../src/contract/format/block.js'
import { type Database, views } from '../src/level/store/database.js'
import { keyspaces } from '../src/level/store/keyspace.js'

const { events } = keyspaces('')

/** All blocks of the log in an open database. */
export async function storedBlocks(database: Database): Promise<Block[]> {
  const iterator = database.iterator({ ...events.range(), ...views })
  const blocks: Block[] = []
  for (let next = await iterator.next(); next !== undefined; next = await iterator.next()) {
    const [key, value] = next as [Uint8Array, Uint8Array]
    blocks.push(new Block(events.topic(key), value))
  }
  await iterator.close()
  return blocks
}

export async function mergedBlockCount(database: Database): Promise<number> {
  return (await storedBlocks(database)).filter(({ isMerged }) => isMerged).length
}
