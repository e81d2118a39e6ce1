/** The shops of the suite `everyday`, each with a copy in the bucket. */
import { type Shop, shopOn, table } from '../everyday/shops'
import type { Durability } from '../src/durability'
import { placeOf } from './distant-bucket'
import { litestreamFor } from './litestream'

export interface ShippedShop extends Shop {
  /** Resolves when the bucket has all earlier writes. */
  flush(): Promise<unknown>
}

export interface ShippedKind {
  name: string
  open(directory: string, prefix: string, durability: Durability): Promise<ShippedShop>
  /** Resolves with a function that fills the empty directory from the bucket, and opens the shop. */
  restorer(directory: string, prefix: string): Promise<() => Promise<Shop>>
}

export const goethe: ShippedKind = {
  name: 'Goethe with a bucket',
  async open(directory, prefix, durability) {
    const { openBucketLog } = await import('@goethe/bucket')
    const log = await openBucketLog(directory, { bucket: placeOf(prefix), durability })
    return { ...shopOn(log, true), flush: () => log.bucket.flush() }
  },
  async restorer(directory, prefix) {
    const { restoreLog } = await import('@goethe/bucket')
    const { openLog } = await import('@goethe/store')
    return async () => {
      await restoreLog(placeOf(prefix), directory)
      return shopOn(await openLog(directory), true)
    }
  },
}

export const sqlite: ShippedKind = {
  name: 'SQLite with Litestream',
  async open(directory, prefix, durability) {
    const shop = await table.open(directory, durability)
    const { flush, stop } = await (await litestreamFor(directory, prefix)).replicate()
    return { ...shop, flush, close: () => stop().then(() => shop.close()) }
  },
  async restorer(directory, prefix) {
    const { restore } = await litestreamFor(directory, prefix)
    return () => restore().then(() => table.open(directory, 'fsync'))
  },
}

/** Appends ten events to each order, those of `together` orders at a time. */
export async function fill(shop: Shop, orders: number, together: number): Promise<void> {
  for (let step = 0; step < 10; step++) {
    for (let first = 0; first < orders; first += together) {
      const some = Array.from({ length: together }, (_, index) => first + index)
      await shop.appendTogether(some, step)
    }
  }
}
