// Sends the events of the topic `webhooks` to their merchants. Any number of processes can run it.
import { post } from './post.mjs'

/** @typedef {import('goethe/postgres').PostgresLog} Log */
/** @typedef {import('goethe/core').LogEvent} LogEvent */
/**
 * A row of schema.sql.
 *
 * @typedef {object} Merchant
 * @property {string} id
 * @property {string} url
 * @property {string} secret
 * @property {Date | null} failing_since
 * @property {Date | null} missed_since
 * @property {string | null} replay_job
 * @property {string} replayed_id
 */

/**
 * @param {Log} log
 * @param {import('pg').Pool} pool
 * @param {(error: unknown) => void} [onError] gets each failed attempt
 */
export async function startSender(log, pool, onError = console.error) {
  //#region
  await log.setHold('webhooks', 'sender', true) // retention removes only finished events
  await log.setRetention('webhooks', { ageMs: 30 * 24 * 3_600_000 })

  const worker = log.consumer('webhooks', 'sender', {
    orderBy: 'merchant',
    limitEach: { by: 'merchant', count: 20, perMs: 1000 },
    retryDelayMs: 5000, // doubles with each failure, up to an hour
    retryDelayMsMax: 3_600_000,
  })
  const running = worker.run(handle, { concurrency: 50, handlerTimeoutMs: 15_000, onError })
  //#endregion
  return { worker, running }

  /**
   * @param {LogEvent} event
   * @param {import('goethe/core').Delivery} delivery
   */
  async function handle(event, delivery) {
    const { signal } = delivery
    if (event.redacted) return
    const id = event.tags.find((tag) => tag.startsWith('merchant:'))?.slice('merchant:'.length)
    /** @type {Merchant | undefined} */
    const merchant = (await pool.query('select * from merchants where id = $1', [id])).rows[0]
    if (merchant === undefined) return // The merchant has left.
    if (event.type !== 'replay') {
      if (merchant.missed_since === null) await send(merchant, event, signal)
    } else if (await replayNext(merchant, event, signal)) {
      // The job keeps its place in the order, and each of its starts counts toward the rate.
      await delivery.postpone({ delayMs: 0 })
    }
  }

  /**
   * Resolves with true if the merchant has accepted the event, and with false after three days of
   * failures. Until then, it throws, so that the log retries the job.
   *
   * @param {Merchant} merchant
   * @param {LogEvent} event
   * @param {AbortSignal} signal
   */
  async function send(merchant, event, signal) {
    try {
      await post(merchant, event, signal)
    } catch (error) {
      await update(merchant, 'failing_since = coalesce(failing_since, now())')
      const { rowCount } = await pool.query(
        `update merchants
         set missed_since = least(missed_since, $2), failing_since = null
         where id = $1 and failing_since < now() - interval '3 days'`,
        [merchant.id, event.time],
      )
      if (rowCount === 0) throw error
      onError(new Error(`Gave up on the merchant ${merchant.id}`, { cause: error }))
      return false
    }
    if (merchant.failing_since !== null) await update(merchant, 'failing_since = null')
    return true
  }

  /**
   * Sends the next event of a replay, and resolves with whether the replay goes on.
   *
   * @param {Merchant} merchant
   * @param {LogEvent} job
   * @param {AbortSignal} signal
   */
  async function replayNext(merchant, job, signal) {
    const { since } = /** @type {{ since: string }} */ (job.data)
    const hasBegun = merchant.replay_job === String(job.id)
    const from = hasBegun ? { after: BigInt(merchant.replayed_id) } : new Date(since)
    const match = { tags: [`merchant:${merchant.id}`] }
    const [event] = await log.read('webhooks', { from, match, limit: 1 }).toArray()
    // The events after the job are still in the queue.
    if (event === undefined || event.id >= job.id) {
      await update(merchant, 'missed_since = null')
      return false
    }
    const isWebhook = event.type !== 'replay' && !event.redacted
    if (isWebhook && !(await send(merchant, event, signal))) return false
    await update(merchant, 'replay_job = $2, replayed_id = $3', job.id, event.id)
    return true
  }

  /**
   * @param {Merchant} merchant
   * @param {string} changes
   * @param {unknown[]} values
   */
  function update({ id }, changes, ...values) {
    return pool.query(`update merchants set ${changes} where id = $1`, [id, ...values])
  }
}
