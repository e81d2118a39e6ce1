// What a merchant can ask for. These calls work in any process, also while no sender runs.

/**
 * Ends the merchant's backoff, and resolves with the number of jobs that were waiting for a retry.
 *
 * @param {import('goethe/postgres').PostgresLog} log
 * @param {string} merchant
 */
export async function retryNow(log, merchant) {
  //#region
  const match = { tags: [`merchant:${merchant}`] }
  const { count } = await log.retryNow('webhooks', 'sender', { match })
  //#endregion
  return count
}

/**
 * Sends the merchant's events from a time on again, and before all later ones.
 *
 * @param {import('goethe/postgres').PostgresLog} log
 * @param {string} merchant
 * @param {Date} since
 */
export async function replay(log, merchant, since) {
  await log.append('webhooks', { type: 'replay', tags: [`merchant:${merchant}`], data: { since } })
}
