/** What this engine gives to reads by time, apart from its lists. */
import type { EventList, IdReads } from '@goethe/core/engine'
import type { LogContext } from '../context.js'
import { idMax } from '../database/ids.js'
import type { Readers } from './readers.js'
import { countRun } from './topics.js'

export function idReadsOf(context: LogContext, readers: Readers): IdReads<EventList> {
  const { clock, facts, database, lifecycle } = context
  const { positions } = readers
  return {
    clock,
    intervalMs: facts.intervalMs,
    counts: 'runs',
    read: (read) => readers.readChecked(read),
    seek: (topic, seek) => readers.seek(topic, seek),
    count: (topics, range) => countRun(database, topics, range),
    lastId: () => positions.lastId(),
    firstId: async (topic) => (await readers.read(topic, { limit: 1 }).toArray())[0]?.id ?? idMax,
    checkUnit: (id) => positions.checkUnit(id),
    // Every read of the database is linearizable.
    confirm: () => Promise.resolve(),
    assertOpen: () => lifecycle.assertOpen(),
    watchErasures() {
      const { erasures } = readers
      return () => readers.erasures !== erasures
    },
  }
}
