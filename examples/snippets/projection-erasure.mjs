// @ts-nocheck
import { readFileSync } from 'node:fs'
import { EventLog } from 'goethe/core'
import { Projection, sqliteStore } from 'goethe/projections'
import Database from 'libsql'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
const database = new Database('people.db')
database.exec('PRAGMA secure_delete = ON')
const people = new Projection(log, 'people', {
  store: sqliteStore(database, 'people'),
  create: (own) => own.exec('CREATE TABLE people (id INTEGER, name TEXT)'),
  apply(events, own) {
    for (const { type, data } of events) {
      if (type === 'Named') own.prepare('INSERT INTO people VALUES (?, ?)').run(data.id, data.name)
      if (type === 'Erased') own.prepare('DELETE FROM people WHERE id = ?').run(data.id)
    }
  },
  applyRedacted() {},
})
await log.append('people', { type: 'Named', data: { id: 4, name: 'Lotte' }, tags: ['person:4'] })
await people.catchUp()
console.log(readFileSync('people.db').includes('Lotte')) //=> true

await log.redact('people', { match: { tags: ['person:4'] }, reason: 'The person asked for it' })
await log.append('people', { type: 'Erased', data: { id: 4 } })
await people.catchUp()
console.log(readFileSync('people.db').includes('Lotte')) //=> false
//#endregion
await people.close()
await log.close()
