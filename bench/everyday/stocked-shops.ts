/** Makes a contestant of each kind of shop, with the orders of a data set. */
import type { Contestant, RatioGoal, Run, Sample } from '../src/scenario'
import { copyStore, loadIntoPageCache } from '../src/store-files'
import { type Stock, directoryOf } from './data-sets'
import { type Shop, byTag, byTopic, table } from './shops'

/** An open shop, and what it has. */
export interface Stocked {
  shop: Shop
  orders: number
  steps: number
}

export type Measure = (stocked: Stocked, run: Run) => Promise<Sample | Sample[]>

export const ours = [byTag, byTopic]
export const kinds = [...ours, table]

export function againstTable(atLeast: number): RatioGoal[] {
  return ours.map(({ name }) => ({ ours: name, theirs: table.name, atLeast }))
}

export function contestants(stock: Stock, measure: Measure, { writes = false } = {}): Contestant[] {
  return kinds.map((kind) => ({
    name: kind.name,
    async run(run) {
      const original = directoryOf(run.data, stock, kind)
      await (writes ? copyStore(original, run.directory) : loadIntoPageCache(original))
      const shop = await kind.open(writes ? run.directory : original, 'fsync')
      const samples = await measure(
        { shop, orders: stock.orders(run.scale), steps: stock.steps },
        run,
      )
      await shop.close()
      return samples
    },
  }))
}

/** Goes through the orders in steps of a prime number, so that none comes twice. */
export function orderAt(index: number, orders: number): number {
  if (index >= orders) throw new Error('All orders have been used')
  return (index * 7919) % orders
}
