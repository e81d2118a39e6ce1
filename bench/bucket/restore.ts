import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { mustBeOrder } from '../everyday/order-events'
import { table } from '../everyday/shops'
import { mustEqual } from '../src/measure'
import type { Contestant, Scale, Scenario } from '../src/scenario'
import { type ShippedKind, fill, goethe, sqlite } from './shipped-shops'

const ordersOf = (scale: Scale) => scale.events(100_000)
const together = 100
const asShipped = restoring(goethe, 'as-shipped', 'Goethe, as it was shipped')
const fullCopy = restoring(goethe, 'full-copy', 'Goethe, from a full copy')
const peer = restoring(sqlite, 'sqlite', 'Litestream, from a full copy')

/** Goethe begins with the links as they were shipped, or with a full copy. Litestream begins with a full copy. */
export const restoreScenario: Scenario = {
  name: 'restore',
  title: 'restore a million events',
  unit: 'events/s',
  data: {
    name: 'shipped-orders',
    async build(data, scale) {
      const [ours, theirs] = [join(data, 'goethe'), join(data, 'sqlite')]
      const shipped = await goethe.open(ours, 'as-shipped', 'os')
      await fill(shipped, ordersOf(scale), together)
      await shipped.flush()
      await shipped.close()
      await mkdir(theirs)
      const shop = await table.open(theirs, 'os')
      await fill(shop, ordersOf(scale), together)
      await shop.close()
      await copyWhole(goethe, ours, 'full-copy')
      await copyWhole(sqlite, theirs, 'sqlite')
    },
  },
  contestants: [asShipped, fullCopy, peer],
  goals: [asShipped, fullCopy].map(({ name }) => ({
    ours: name,
    theirs: peer.name,
    metric: 'seconds',
    atMost: 1,
  })),
}

async function copyWhole(kind: ShippedKind, directory: string, prefix: string): Promise<void> {
  const shop = await kind.open(directory, prefix, 'os')
  await shop.flush()
  await shop.close()
}

/** The time ends when the restored shop has loaded an order. */
function restoring(kind: ShippedKind, prefix: string, name: string): Contestant {
  return {
    name,
    async run({ directory, scale, verify }) {
      const orders = ordersOf(scale)
      const restore = await kind.restorer(directory, prefix)
      const start = performance.now()
      const shop = await restore()
      mustBeOrder(orders - 1, await shop.load(orders - 1), 10)
      const seconds = (performance.now() - start) / 1000
      if (verify) {
        let sum = 0
        await shop.replay(({ step }) => (sum += step + 1))
        mustEqual('Sum of the steps', sum, orders * 55)
      }
      await shop.close()
      return { rate: (orders * 10) / seconds, metrics: { seconds } }
    },
  }
}
