import { join } from 'node:path'
import { Readable } from 'node:stream'
import { EventLog, type ExportOptions } from '@goethe/core'
import { beforeEach, describe, expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { Projection, type ProjectionStore } from '../../../projections/src/index.js'
import { databaseAt, spoil } from '../../tests-support/repair-sample.js'
import { openLog, repairLog } from '../index.js'

const missing = { code: 'GOETHE_EVENT_NOT_FOUND' }
const large = (text: string): string => text.padEnd(2000)

let at: (name: string) => string

beforeEach(async () => {
  const folder = await tempFolder()
  at = (name) => join(folder.path, name)
  return () => folder[Symbol.asyncDispose]()
})

/** A read model over all topics, which notes events and placeholders alike. */
class Model {
  readonly rows: string[] = []
  #state: string | undefined

  async catchUp(log: EventLog): Promise<void> {
    const store: ProjectionStore<undefined> = {
      name: 'model',
      readState: async () => this.#state,
      update: async (plan) => {
        const change = plan(this.#state)
        for (const step of change?.steps ?? []) await step(undefined)
        this.#state = change?.state ?? this.#state
      },
    }
    const apply = (events: readonly { topic: string; sequence: number }[]): void =>
      void this.rows.push(...events.map(({ topic, sequence }) => `${topic} ${sequence}`))
    await using projection = new Projection(log, '*', { store, apply, applyRedacted: apply })
    await projection.catchUp()
  }
}

/** Orders 2 to 4 are damaged, and a refund lies among them. A model and a cursor stand at each place. */
async function damagedLog(hasSpans = true) {
  const models = { before: new Model(), among: new Model(), behind: new Model() }
  {
    const database = databaseAt(at('damaged'), 'segments')
    await using log = await EventLog.open(database, { durability: 'os' })
    const append = async (topic: string, texts: string[], place?: keyof typeof models) => {
      await log.append(topic, texts)
      if (place !== undefined) {
        const last = (await log.read('*').toArray()).at(-1)!
        await log.cursor('*', place).commit(last)
      }
    }
    await append('orders', ['Faust'], 'before')
    await append('orders', [large('Egmont'), 'Tasso'])
    await append('refunds', ['Werther'], 'among')
    await log.cursor({ prefix: 'ref' }, 'other').commit((await log.read('refunds').toArray())[0]!)
    await append('orders', [large('Stella')])
    await append('orders', ['Clavigo'], 'behind')
    if (!hasSpans) await database.clear({ gte: '!meta!history:', lt: '!meta!history;' })
  }
  await using log = await openLog(at('damaged'))
  const read = log.read.bind(log)
  for (const { consumer, id } of await log.cursors()) {
    log.read = ((topics, options) => read(topics, { ...options, to: id + 1n })) as typeof read
    await models[consumer as keyof typeof models]?.catchUp(log)
  }
  return models
}

async function copy(from: string, to: string, options?: ExportOptions): Promise<void> {
  const chunks: Uint8Array[] = []
  await using source = await openLog(at(from))
  await source.exportTo((chunk) => void chunks.push(Buffer.from(chunk)), options)
  await using target = await openLog(at(to))
  await target.importFrom(Readable.from(chunks))
}

function damage(): void {
  for (const text of ['Egmont', 'Stella']) spoil(at('damaged'), /segment$/, text)
}

const repair = (from: string, to: string) => repairLog(at(from), { to: at(to) })
const ways = {
  'a repair': () => repair('damaged', 'new'),
  'two repairs': () => repair('damaged', 'first').then(() => repair('first', 'new')),
  'a backup of a repair': () => repair('damaged', 'first').then(() => copy('first', 'new')),
}
const all = ['orders 1', 'orders 2', 'orders 3', 'orders 4', 'orders 5', 'refunds 1']

describe.each([true, false])('in a log that had spans: %s', (hasSpans) => {
  it.each(Object.keys(ways) as (keyof typeof ways)[])(
    'only a projection that stands among lost events stops after %s',
    async (way) => {
      const { before, among, behind } = await damagedLog(hasSpans)
      damage()
      await ways[way]()
      await using log = await openLog(at('new'))
      await expect(among.catchUp(log)).rejects.toMatchObject(missing)
      expect(among.rows).toEqual(['orders 1', 'orders 2', 'orders 3', 'refunds 1'])
      for (const model of [before, behind, new Model()]) {
        await model.catchUp(log)
        expect(model.rows.toSorted()).toEqual(all)
      }
    },
  )

  it('a position from after the repair holds also among lost events', async () => {
    await damagedLog(hasSpans)
    damage()
    await repair('damaged', 'new')
    await using log = await openLog(at('new'))
    for (const { id } of await log.read('*').toArray()) {
      const { point: includes } = await log.history({ at: id })
      expect((await log.history({ includes })).includes).not.toBe(false)
    }
  })
})

it('a projection stops among the marks of a backup that has left out damage', async () => {
  const { among, behind } = await damagedLog()
  damage()
  await copy('damaged', 'new', { onDamage: () => undefined })
  await using log = await openLog(at('new'))
  await expect(among.catchUp(log)).rejects.toMatchObject(missing)
  await behind.catchUp(log)
  expect(behind.rows.toSorted()).toEqual(all)
})

it('the report names a cursor over several topics that stands among its lost events', async () => {
  await damagedLog()
  damage()
  const { changes } = await repair('damaged', 'new')
  expect(changes.filter(({ message }) => message.includes('cursor'))).toEqual([
    {
      topic: 'orders',
      message: expect.stringContaining("'among' stands among the lost events 2 to 4"),
    },
  ])
})
