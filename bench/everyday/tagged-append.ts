import type { NewEvent } from '@goethe/core'
import { eachInFlight } from '../events/in-flight'
import { taggedBatches } from '../events/tagged-events'
import type { Durability } from '../src/durability'
import { measureLaps } from '../src/laps'
import { mustEqual } from '../src/measure'
import { batchSize } from '../src/payloads'
import type { Contestant, Scenario } from '../src/scenario'
import { openSqlite } from '../src/stores/better-sqlite3'
import type { BatchStore, OpenStore } from '../src/stores/store'

/** Appends batches of 1,000 events that can be found by each of their tags. */
export function taggedAppendScenario(durability: Durability): Scenario {
  const ours = contestant('Goethe', openGoethe, durability)
  const theirs = contestant('better-sqlite3', openTables, durability)
  return {
    name: `tagged-${durability}`,
    title: `batches with a type and two tags, ${durability}`,
    unit: 'events/s',
    contestants: [ours, theirs],
    goals: [{ ours: ours.name, theirs: theirs.name, atLeast: 2 }],
  }
}

function contestant(
  name: string,
  open: OpenStore<BatchStore<NewEvent>>,
  durability: Durability,
): Contestant {
  return {
    name,
    async run(run) {
      const store = await open(run.directory, durability)
      const batches = taggedBatches()
      const events = run.scale.events(20_000)
      let appended = 0
      const appendNext = async () => store.append(batches[appended++ % batches.length]!)
      const lap = () => eachInFlight(events / batchSize, 1, appendNext)
      await eachInFlight(2, 1, lap)
      const samples = await measureLaps(run, events, lap)
      mustEqual('Events in the store', await store.count(), appended * batchSize)
      await store.close()
      return samples
    },
  }
}

async function openGoethe(
  directory: string,
  durability: Durability,
): Promise<BatchStore<NewEvent>> {
  const { batchStore, openLog } = await import('../src/stores/goethe')
  return batchStore(await openLog(directory, durability))
}

/** The table of tags is its own index, which is the cheapest way. The type has no index. */
async function openTables(
  directory: string,
  durability: Durability,
): Promise<BatchStore<NewEvent>> {
  const db = openSqlite(directory, durability, 8192)
  db.exec('CREATE TABLE events (id INTEGER PRIMARY KEY, type TEXT, payload BLOB)')
  db.exec('CREATE TABLE tags (tag TEXT, event INTEGER, PRIMARY KEY (tag, event)) WITHOUT ROWID')
  const insertEvent = db.prepare('INSERT INTO events VALUES (NULL, ?, ?)')
  const insertTag = db.prepare('INSERT INTO tags VALUES (?, ?)')
  return {
    append: db.transaction((events: readonly NewEvent[]) => {
      for (const { type, payload, tags = [] } of events) {
        const { lastInsertRowid } = insertEvent.run(type, payload)
        for (const tag of tags) insertTag.run(tag, lastInsertRowid)
      }
    }),
    count: async () => db.prepare('SELECT count(*) FROM events').pluck().get(),
    close: async () => db.close(),
  }
}
