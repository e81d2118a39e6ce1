import type { BasicLogApi } from 'goethe/core'
import { Projection, postgresStore } from 'goethe/projections'
import { versions, withSchemas } from 'goethe/schemas'
import { Deposit, schemas } from '../events.ts'
import { DepositWithCurrency, inEuros } from './deposits.ts'
import { type Settings, startService } from './service.ts'

/** The second release writes the version that the first one has prepared, and rebuilds the read model. */
export function startSecond(stored: BasicLogApi, settings: Settings) {
  const Deposited = {
    ...schemas.Deposited,
    ...versions(Deposit).next(DepositWithCurrency, inEuros),
  }
  const log = withSchemas(stored, { ...schemas, Deposited })
  const deposited = new Projection(log, 'ledger', {
    store: postgresStore(settings.pool, 'deposited'),
    version: 2,
    rollBackAfterMs: settings.rollBackAfterMs,
    match: { types: ['Deposited'] },
    create: (client) =>
      client.query(
        `CREATE TABLE deposited_2 (
           account TEXT, currency TEXT, cents BIGINT, PRIMARY KEY (account, currency))`,
      ),
    async apply(events, client) {
      for (const { data } of events) {
        await client.query(
          `INSERT INTO deposited_2 VALUES ($1, $2, $3)
           ON CONFLICT (account, currency) DO UPDATE SET cents = deposited_2.cents + excluded.cents`,
          [data.account, data.currency, data.cents],
        )
      }
    },
    // The view must also suit the first release, and a rollback needs the table deposited_1.
    publish: (client) =>
      client.query(
        `DROP VIEW IF EXISTS deposited;
         CREATE VIEW deposited AS SELECT account, cents FROM deposited_2 WHERE currency = 'EUR'`,
      ),
  })
  return startService(log, deposited, settings)
}
