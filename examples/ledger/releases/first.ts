import type { BasicLogApi } from 'goethe/core'
import { Projection, postgresStore } from 'goethe/projections'
import { versions, withSchemas } from 'goethe/schemas'
import { Deposit, schemas } from '../events.ts'
import { DepositWithCurrency, inEuros } from './deposits.ts'
import { type Settings, startService } from './service.ts'

/** The first release reads both versions of a deposit, and writes version 1. Its read model can return. */
export function startFirst(stored: BasicLogApi, settings: Settings) {
  const Deposited = {
    ...schemas.Deposited,
    ...versions(Deposit).prepare(DepositWithCurrency, inEuros),
  }
  const log = withSchemas(stored, { ...schemas, Deposited })
  const deposited = new Projection(log, 'ledger', {
    store: postgresStore(settings.pool, 'deposited'),
    version: 1,
    rollBackAfterMs: settings.rollBackAfterMs,
    match: { types: ['Deposited'] },
    create: (client) =>
      client.query('CREATE TABLE deposited_1 (account TEXT PRIMARY KEY, cents BIGINT)'),
    async apply(events, client) {
      for (const { data } of events) {
        await client.query(
          `INSERT INTO deposited_1 VALUES ($1, $2)
           ON CONFLICT (account) DO UPDATE SET cents = deposited_1.cents + excluded.cents`,
          [data.account, data.cents],
        )
      }
    },
    publish: (client) =>
      client.query(
        'DROP VIEW IF EXISTS deposited; CREATE VIEW deposited AS SELECT * FROM deposited_1',
      ),
  })
  return startService(log, deposited, settings)
}
