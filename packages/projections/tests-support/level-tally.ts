import type { LevelTransaction } from '../src/index.js'
import { levelStore } from '../src/index.js'
import type { LevelDatabase } from '../src/level-database.js'
import { type Tally, type TallyProjection, Program, entryOf } from './tally.js'

export function levelTally(database: LevelDatabase & { close(): Promise<void> }): Tally {
  return {
    projection(version: number, program = new Program()): TallyProjection {
      return {
        version,
        store: levelStore(accessedBy(program, database), 'tally'),
        async apply(events, transaction: LevelTransaction) {
          for (const event of events) {
            const count = ((await transaction.get<number>('count')) ?? 0) + 1
            transaction.put('count', count)
            transaction.put(`entry ${String(count).padStart(6, '0')}`, entryOf(event))
          }
        },
      }
    },
    async read() {
      const entries: string[] = []
      const range = { gt: 'entry ', lt: 'entry ~' }
      for await (const [, entry] of levelStore(database, 'tally').entries<string>(range)) {
        entries.push(entry)
      }
      return entries
    },
    [Symbol.asyncDispose]: () => database.close(),
  }
}

function accessedBy(program: Program, database: LevelDatabase): LevelDatabase {
  return {
    sublevel(name, options) {
      const level = database.sublevel(name, options)
      return {
        db: level.db,
        prefix: level.prefix,
        get: (key) => program.access(() => level.get(key)),
        getMany: (keys) => program.access(() => level.getMany(keys)),
        iterator: (range) => level.iterator(range),
        keys: (range) => level.keys(range),
        clear: (range) => program.access(() => level.clear(range)),
        batch: (operations) => program.access(() => level.batch(operations)),
      }
    },
  }
}
