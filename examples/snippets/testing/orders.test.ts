import { errorOfCommit } from 'goethe/postgres'
import { expect, test } from 'vitest'
import { emptyLog } from './empty-log.ts'
import { inTransaction } from './in-transaction.ts'

test.each(['Faust', 'Egmont'])('a repeated order takes %s only once', async (item) => {
  const { database, log } = await emptyLog()
  await database.query('insert into stock values ($1, 5)', [item])
  const order = () =>
    inTransaction(database, async (transaction) => {
      await transaction.query('update stock set count = count - 1 where item = $1', [item])
      await log.within(transaction).append('order-17', { type: 'Placed' }, { expect: 'empty' })
    })

  await order()
  expect(await order().catch(errorOfCommit)).toMatchObject({ code: 'GOETHE_CONFLICT' })
  expect((await database.query('select * from stock')).rows).toEqual([{ item, count: 4 }])
  expect(await log.read('order-17').toArray()).toHaveLength(1)
})
