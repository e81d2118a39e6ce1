import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { Durability } from '../src/durability'
import { backgroundWork } from '../src/rest'
import type { DataSet, Scale } from '../src/scenario'
import { byTag, byTopic, type ShopKind, table } from './shops'

/** How many orders a shop has, and how many events each of them. */
export interface Stock {
  name: string
  orders(scale: Scale): number
  steps: number
}

export const usual: Stock = { name: 'usual', orders: (scale) => scale.events(30_000), steps: 10 }
export const tenfold: Stock = {
  name: 'tenfold',
  orders: (scale) => 10 * usual.orders(scale),
  steps: 10,
}
export const long: Stock = {
  name: 'long',
  orders: (scale) => usual.orders(scale) / 100,
  steps: 1000,
}

export const usualOrders = dataSet('usual-orders', [usual], 'fsync')
export const longOrders = dataSet('long-orders', [long], 'os')
export const twoSizes = dataSet('two-sizes', [usual, tenfold], 'os')

export const directoryOf = (data: string, stock: Stock, kind: ShopKind) =>
  join(data, stock.name, kind.name)

const appendsTogether = 10

/** Fills a new store, waits for its background work, and closes it. */
export async function fill(
  directory: string,
  kind: ShopKind,
  orders: number,
  steps: number,
  durability: Durability,
) {
  await mkdir(directory, { recursive: true })
  const shop = await kind.open(directory, durability)
  // The events of an order are as far apart as possible.
  for (let step = 0; step < steps; step++) {
    for (let first = 0; first < orders; first += appendsTogether) {
      const some = Array.from({ length: appendsTogether }, (_, index) => first + index)
      await shop.appendTogether(some, step)
    }
  }
  await backgroundWork()
  await shop.close()
}

function dataSet(name: string, stocks: readonly Stock[], durability: Durability): DataSet {
  return {
    name,
    async build(data, scale) {
      for (const stock of stocks) {
        for (const kind of [byTag, byTopic, table]) {
          await fill(
            directoryOf(data, stock, kind),
            kind,
            stock.orders(scale),
            stock.steps,
            durability,
          )
        }
      }
    },
  }
}
