import { ArgumentError, EventLog, decide, fold } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { Projection, levelStore } from '../../projections/src/index.js'
import { withSchemas } from './schemas/with-schemas.js'

const opening = Promise.resolve() as unknown as EventLog
const state = { initial: () => 0, evolve: () => 1 }
const model = { store: levelStore(new MemoryLevel(), 'a'), apply() {} }

test.each<[string, (log: EventLog) => unknown, RegExp]>([
  ['decide on a promise', () => decide(opening, 'a', state, () => []), /await it/],
  ['fold on a promise', () => fold(opening, 'a', state), /await it/],
  ['schemas on a promise', () => withSchemas(opening, {}), /await it/],
  ['a projection of a promise', () => new Projection(opening, 'a', model), /await it/],
  ['a log as a database', (log) => levelStore(log as never, 'a'), /new ClassicLevel/],
  [
    'a sequence in the place of an id',
    (log) => log.read('a', { from: { after: '7' as never } }),
    /id of 17 digits or more, not a sequence/,
  ],
  ['an export to a path', (log) => log.exportTo('file' as never), /createWriteStream/],
  ['an import from a path', (log) => log.importFrom('file' as never), /createReadStream/],
  ['a word for cron', (log) => log.schedule('a', 'x', { key: 'k', cron: 'daily' }), /got "daily"$/],
])('the error for %s says what to do', async (_mistake, call, message) => {
  await using log = await EventLog.open(new MemoryLevel())
  const result = Promise.resolve(log).then(call)
  await expect(result).rejects.toThrow(ArgumentError)
  await expect(result).rejects.toThrow(message)
})
