import type { Projection } from 'goethe/projections'
import type { Pool, PoolClient } from 'pg'
import { createApi } from '../api.ts'
import { type Ledger, OfAccount } from '../events.ts'
import { startWebhooks } from '../webhooks.ts'

export interface Settings {
  /** The database of the read model. */
  pool: Pool
  webhookUrl: string
  /** How long a newer version of the read model may stand still before this one takes over. */
  rollBackAfterMs: number
}

/** Starts one instance of the ledger, with a read model of all that an account has received in deposits. */
export async function startService(
  log: Ledger,
  deposited: Projection<PoolClient>,
  { pool, webhookUrl }: Settings,
) {
  // A new version of the read model is built here, while the old instances answer the requests.
  await deposited.catchUp()
  const webhooks = startWebhooks(log, webhookUrl)
  const running = Promise.all([deposited.run(), webhooks.running])

  const api = createApi(log)
  api.get('/accounts/:account/deposited', async ({ params }) => {
    const { account } = OfAccount.parse(params)
    // This waits for the version that the view shows, whichever release has published it.
    await deposited.catchUp()
    const { rows } = await pool.query('SELECT cents FROM deposited WHERE account = $1', [account])
    return { cents: Number(rows[0]?.cents ?? 0) }
  })

  async function stop(): Promise<void> {
    await api.close()
    await Promise.all([deposited.close(), webhooks.consumer.close(), running])
  }
  return { api, webhooks: webhooks.consumer, stop }
}
