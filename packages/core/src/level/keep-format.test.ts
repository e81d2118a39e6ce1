import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { GoetheError } from '../contract/errors.js'
import { EventLog, holdFormat } from '../index.js'

it('refuses what changes the format while the log has to keep it', async () => {
  const database = new MemoryLevel<string, string>()
  let refusal: GoetheError | undefined = new GoetheError('GOETHE_FORMAT', 'upgrade first')
  await using log = await EventLog.open(database, { keepFormat: () => refusal })
  const code = { code: 'GOETHE_FORMAT' }
  await expect(log.append('a', { type: 'A' })).rejects.toMatchObject(code)
  await expect(log.cursor('*', 'c').seek('start')).rejects.toMatchObject(code)
  await log.append('a', 'plain')
  // A dead letter is kept all the same, without its origin.
  const options = { maxAttempts: 1, deadLetter: 'dead' }
  for await (const delivery of log.consumer('a', 'b', options)) {
    await delivery.nack()
    break
  }
  const [letter] = await log.read('dead').toArray()
  expect([letter?.text(), letter?.metadata]).toEqual(['plain', undefined])
  refusal = undefined
  await log.append('a', { type: 'A' })
  refusal = new GoetheError('GOETHE_FORMAT', 'too late')
  await log.append('a', { type: 'B' })
  expect((await log.read('a').toArray()).map(({ type }) => type)).toEqual([undefined, 'A', 'B'])
})

it('does not finish a deletion while a dead letter without an origin is left', async () => {
  const database = new MemoryLevel<string, string>()
  await using log = await EventLog.open(database, { keepFormat: holdFormat() })
  await log.append('a', 'secret')
  for await (const delivery of log.consumer('a', 'b', { maxAttempts: 1, deadLetter: 'dead' })) {
    await delivery.nack()
    break
  }
  await expect(log.deleteTopic('a')).rejects.toThrow("trim 'dead' before sequence 2")
  await log.trim('dead', { before: 2 })
  await log.deleteTopic('a')
  expect((await database.iterator().all()).join()).not.toMatch(/secret|bare:/)
})

it('a held format gets only the allowed features', async () => {
  const open = (...allowed: 'attributes'[]) =>
    EventLog.open(new MemoryLevel<string, string>(), { keepFormat: holdFormat(allowed) })
  await using held = await open()
  await expect(held.append('a', { type: 'A' })).rejects.toThrow("allow the feature 'attributes'")
  expect(held.status().features).toEqual([])
  await using allowing = await open('attributes')
  await allowing.append('a', { type: 'A' })
  expect(allowing.status().features).toEqual(['attributes'])
  expect(() => holdFormat(['tags' as never])).toThrow('some of attributes, segments')
})

it('a held format refuses an import that needs a feature, and stays writable', async () => {
  await using source = await EventLog.open(new MemoryLevel<string, string>())
  await source.append('a', { type: 'A' })
  async function* exported(): AsyncGenerator<Uint8Array> {
    const chunks: Uint8Array[] = []
    await source.exportTo((chunk) => void chunks.push(chunk))
    yield* chunks
  }
  await using held = await EventLog.open(new MemoryLevel<string, string>(), {
    keepFormat: holdFormat(),
  })
  await expect(held.importFrom(exported())).rejects.toMatchObject({ code: 'GOETHE_FORMAT' })
  expect(held.status()).toMatchObject({ features: [], writable: true, lastId: 0n })
})
