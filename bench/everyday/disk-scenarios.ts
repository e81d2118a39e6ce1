/** What a shop asks of the disk: space, writes, an opening, and reads that miss the page cache. */
import { eachInFlight } from '../events/in-flight'
import { lapsInRound } from '../src/laps'
import { rateOf } from '../src/measure'
import { backgroundWork } from '../src/rest'
import { diskTraffic } from '../src/process-usage'
import type { Contestant, Sample, Scenario } from '../src/scenario'
import { diskBytes, dropFromPageCache, loadIntoPageCache } from '../src/store-files'
import { type Stock, directoryOf, fill, tenfold, twoSizes, usual, usualOrders } from './data-sets'
import { mustBeOrder, orderEvent } from './order-events'
import type { ShopKind } from './shops'
import { againstTable, kinds, orderAt, ours } from './stocked-shops'

const coldLoadCount = 1000
const writtenMetric = 'bytes written per byte'
const tenTimes = (name: string) => `${name}, 10 x`

export const diskScenarios: readonly Scenario[] = [
  {
    name: 'disk',
    title: 'disk space',
    unit: 'events/MB',
    data: usualOrders,
    contestants: kinds.map(diskSpace),
    // The log may take 1.5 times the space.
    goals: againstTable(0.67),
  },
  {
    name: 'written',
    title: 'writes to the disk, 10 appends at a time',
    unit: 'events/MB',
    charted: [writtenMetric],
    contestants: kinds.map(written),
    goals: [],
  },
  {
    name: 'cold-loads',
    title: 'loads with an empty page cache',
    unit: 'loads/s',
    data: usualOrders,
    contestants: kinds.map((kind) => coldLoads(kind, usual)),
    goals: [],
  },
  {
    name: 'cold-loads-tenfold',
    title: 'loads with an empty page cache, ten times as many orders',
    unit: 'loads/s',
    extra: true,
    data: twoSizes,
    contestants: kinds.map((kind) => coldLoads(kind, tenfold)),
    goals: [],
  },
  {
    // By tag, the store has ten times the events. With a topic for each order, it also has ten times the topics.
    name: 'open-tenfold',
    title: 'open a store with ten times as many orders',
    unit: 'opens/s',
    extra: true,
    data: twoSizes,
    contestants: kinds.flatMap((kind) => [openings(kind, usual), openings(kind, tenfold)]),
    // An opening may take 1.5 times as long.
    goals: ours.map(({ name }) => ({ ours: tenTimes(name), theirs: name, atLeast: 0.67 })),
  },
]

function diskSpace(kind: ShopKind): Contestant {
  return {
    name: kind.name,
    once: true,
    async run({ data, scale }) {
      const megabytes = (await diskBytes(directoryOf(data, usual, kind))) / 1e6
      return { rate: (usual.orders(scale) * usual.steps) / megabytes, metrics: { MB: megabytes } }
    },
  }
}

function written(kind: ShopKind): Contestant {
  return {
    name: kind.name,
    once: true,
    async run({ directory, scale }) {
      const [orders, steps] = [usual.orders(scale), usual.steps]
      const before = diskTraffic('write')
      await fill(directory, kind, orders, steps, 'fsync')
      const bytes = diskTraffic('write') - before
      let payloadBytes = 0
      for (let order = 0; order < orders; order++) {
        for (let step = 0; step < steps; step++)
          payloadBytes += JSON.stringify(orderEvent(order, step).data).length
      }
      return {
        rate: (orders * steps) / (bytes / 1e6),
        metrics: { [writtenMetric]: bytes / payloadBytes },
      }
    },
  }
}

function coldLoads(kind: ShopKind, stock: Stock): Contestant {
  return {
    name: kind.name,
    async run({ data, scale }) {
      const directory = directoryOf(data, stock, kind)
      await dropFromPageCache(directory)
      const shop = await kind.open(directory, 'fsync')
      // The log checks its tables when it opens, which brings them back.
      await backgroundWork()
      await dropFromPageCache(directory)
      const load = async (index: number): Promise<void> => {
        const order = orderAt(index, stock.orders(scale))
        mustBeOrder(order, await shop.load(order), stock.steps)
      }
      const before = diskTraffic('read')
      const rate = await rateOf(coldLoadCount, () => eachInFlight(coldLoadCount, 1, load))
      const metrics = { 'kB read each': (diskTraffic('read') - before) / 1000 / coldLoadCount }
      await shop.close()
      return { rate, metrics }
    },
  }
}

function openings(kind: ShopKind, stock: Stock): Contestant {
  return {
    name: stock === tenfold ? tenTimes(kind.name) : kind.name,
    async run({ data, pause }) {
      const directory = directoryOf(data, stock, kind)
      await loadIntoPageCache(directory)
      const samples: Sample[] = []
      for (let lap = 0; lap <= lapsInRound; lap++) {
        const start = performance.now()
        const shop = await kind.open(directory, 'fsync')
        const ms = performance.now() - start
        mustBeOrder(lap, await shop.load(lap), stock.steps)
        await shop.close()
        // The first lap loads the modules.
        if (lap > 0) samples.push({ rate: 1000 / ms, metrics: { ms } })
        await pause()
      }
      return samples
    },
  }
}
