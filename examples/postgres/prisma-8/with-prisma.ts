import type { PostgresClient } from '@prisma/orm-postgres/runtime'
import { type PostgresLog, errorOfCommit } from 'goethe/postgres'
import type { Contract } from './contract.d.ts'

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(
  db: PostgresClient<Contract>,
  log: PostgresLog,
  order: string,
  item: string,
) {
  const placed = { type: 'OrderPlaced', data: { item } }
  try {
    const { receipt } = await db.transaction(async (tx) => {
      const update = tx.raw.sql`update stock set count = count - 1 where item = ${item}`
      await tx.execute(update.affectedCount().build())
      // Each statement of the log returns one column of text.
      const events = log.within((...query) =>
        tx.query(
          tx.raw
            .sql(...query)
            .returnsRow({ answer: 'pg/text@1' })
            .build(),
        ),
      )
      await events.append('mails', { data: { order } })
      return await events.append(order, placed, { expect: 'empty' })
    })
    return await receipt()
  } catch (error) {
    throw errorOfCommit(error)
  }
}
