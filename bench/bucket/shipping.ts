/** What shipping costs an application: speed, and uploaded bytes. */
import { randomUUID } from 'node:crypto'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { mustBeOrder } from '../everyday/order-events'
import { type Shop, type ShopKind, byTag, table } from '../everyday/shops'
import { backgroundWork } from '../src/rest'
import type { Contestant, DataSet, Run, Sample, Scale, Scenario } from '../src/scenario'
import { copyStore } from '../src/store-files'
import { uploadedBytes } from './distant-bucket'
import { type ShippedKind, fill, goethe, sqlite } from './shipped-shops'

const ordersOf = (scale: Scale) => scale.events(30_000)
const uploaded = 'uploaded KB'
const eventsPerSecond = 1000

const stock: DataSet = {
  name: 'orders',
  async build(data, scale) {
    for (const kind of [byTag, table]) {
      await mkdir(join(data, kind.name))
      const shop = await kind.open(join(data, kind.name), 'os')
      await fill(shop, ordersOf(scale), 10)
      if (kind === byTag) await backgroundWork()
      await shop.close()
    }
  },
}

/** Runs commands on 30,000 orders, with and without a bucket, in laps of 3 seconds. */
export const commandScenario: Scenario = {
  name: 'command',
  title: 'commands while shipping',
  unit: 'commands/s',
  data: stock,
  contestants: [
    commanding(byTag, goethe),
    commanding(byTag),
    { ...commanding(table, sqlite), once: true },
    { ...commanding(table), once: true },
  ],
  goals: [{ ours: goethe.name, theirs: byTag.name, atLeast: 0.9 }],
}

/**
 * Appends 10,000 events, 1,000 a second. The run is too short for Litestream's later compactions, which upload the
 * same data again.
 */
export const uploadScenario: Scenario = {
  name: 'upload',
  title: 'bytes uploaded for events that are appended one by one to an empty store',
  unit: 'events/MB',
  contestants: [uploading(goethe), uploading(sqlite)],
  goals: [{ ours: goethe.name, theirs: sqlite.name, metric: uploaded, atMost: 0.5 }],
}

export const stockedUploadScenario: Scenario = {
  ...uploadScenario,
  name: 'upload-stocked',
  title: 'bytes uploaded for events that are appended one by one to existing orders',
  data: stock,
  contestants: [uploading(goethe, byTag), uploading(sqlite, table)],
}

/** A lap has several uploads. Each command begins in a turn of its own, as a request to a web server does. */
function commanding(kind: ShopKind, shipped?: ShippedKind): Contestant {
  return {
    name: (shipped ?? kind).name,
    async run({ data, directory, scale, pause }: Run) {
      await copyStore(join(data, kind.name), directory)
      const withBucket = await shipped?.open(directory, randomUUID(), 'fsync')
      const shop: Shop = withBucket ?? (await kind.open(directory, 'fsync'))
      const orders = ordersOf(scale)
      let index = 0
      async function lap(ms: number): Promise<Sample> {
        await withBucket?.flush()
        const [first, start] = [index, performance.now()]
        for (; performance.now() - start < ms; index++) {
          const order = (index * 7919) % orders
          const events = await shop.load(order)
          mustBeOrder(order, events, 10 + Math.floor(index / orders))
          await shop.appendAfter(order, events)
          await setImmediate()
        }
        const rate = ((index - first) / (performance.now() - start)) * 1000
        await withBucket?.flush()
        await pause()
        return { rate }
      }
      await lap(500)
      const samples = [await lap(scale.durationMs(3000)), await lap(scale.durationMs(3000))]
      await shop.close()
      return samples
    },
  }
}

/** Both get the events at the same pace, because fewer uploads for the same events save bytes. */
function uploading(kind: ShippedKind, stocked?: ShopKind): Contestant {
  return {
    name: kind.name,
    once: true,
    async run({ data, directory, scale }) {
      if (stocked) await copyStore(join(data, stocked.name), directory)
      const prefix = randomUUID()
      const shop = await kind.open(directory, prefix, 'os')
      // The full copy of the stock does not count. Nor does the other work that follows a start.
      if (stocked) await shop.flush().then(() => setTimeout(3000))
      const before = stocked ? await uploadedBytes(prefix) : 0
      const count = scale.events(10_000)
      const [orders, firstStep] = stocked ? [ordersOf(scale), 10] : [count / 10, 0]
      const start = performance.now()
      for (let index = 0; index < count; index++) {
        const earlyMs = start + (index * 1000) / eventsPerSecond - performance.now()
        if (earlyMs > 0) await setTimeout(earlyMs)
        await shop.append(
          (stocked ? index * 7919 : index) % orders,
          firstStep + Math.floor(index / orders),
        )
      }
      await shop.flush()
      await shop.close()
      const bytes = (await uploadedBytes(prefix)) - before
      return { rate: (count / bytes) * 1e6, metrics: { [uploaded]: bytes / 1000 } }
    },
  }
}
