// Plays somebody who can write to the files or the database. Your service does not need this file.
import { temporaryLog } from './temporary-log.mjs'

/** @typedef {Pick<import('goethe/core').LogEvent, 'id' | 'topic' | 'type' | 'tags' | 'metadata'> & { payload: Uint8Array | string }} Copy */

/**
 * Writes a log anew with edited events. The copy has the same ids and valid checksums, so `verify` finds no problem.
 *
 * @param {import('./trail.mjs').Log} original
 * @param {(events: Copy[]) => Copy[]} edit
 * @param {string} [address] of a database for the copy
 */
export async function forge(original, edit, address) {
  const events = (await original.read('*').toArray()).map(
    ({ id, topic, type, tags, metadata, payload }) => ({
      id,
      topic,
      type,
      tags,
      metadata,
      payload,
    }),
  )
  const copy = await temporaryLog(address)
  for (const { id, topic, ...event } of edit(events)) {
    await copy.log.append(topic, event, { time: id, keepRecords: true })
  }
  return copy
}
