/** @import { EventLog, Receipt } from 'goethe/core' */
/** @import { SourceEvent } from './source.mjs' */

/** The number of appends in flight. The log combines them into one write (group commit). */
const eventsInFlight = 1000

/**
 * Appends the events that the log does not have yet, each with the time when it happened.
 *
 * The log commits appends in order, and each one completely or not at all. So an interrupted import
 * has stored the first events of the file and no others, and the last sequence of each topic says
 * how many of its events to skip. `expect` guards against other writers: the log accepts an event
 * only if exactly the events before it are there.
 *
 * @param {EventLog} log
 * @param {AsyncIterable<SourceEvent>} events
 * @param {(imported: number) => void} [onProgress]
 * @returns {Promise<{ imported: number, skipped: number }>}
 */
export async function importEvents(log, events, onProgress) {
  const there = await lastSequences(log)
  /** @type {Map<string, number>} */
  const seen = new Map()
  /** @type {Promise<Receipt>[]} */
  let inFlight = []
  let imported = 0
  let skipped = 0
  const settle = async () => {
    await Promise.all(inFlight)
    imported += inFlight.length
    inFlight = []
    onProgress?.(imported)
  }
  try {
    for await (const { topic, time, payload } of events) {
      const before = seen.get(topic) ?? 0
      seen.set(topic, before + 1)
      if (before < (there.get(topic) ?? 0)) {
        skipped++
        continue
      }
      inFlight.push(log.append(topic, payload, { time, expect: before }))
      if (inFlight.length === eventsInFlight) await settle()
    }
    await settle()
  } finally {
    // If the file cannot be read to its end, waits for the appends in flight all the same.
    await Promise.allSettled(inFlight)
  }
  return { imported, skipped }
}

/**
 * How many events were ever appended to each topic.
 *
 * @param {EventLog} log
 * @returns {Promise<Map<string, number>>}
 */
async function lastSequences(log) {
  const sequences = new Map()
  for (const topic of await log.topics()) {
    const { last } = await log.describe(topic)
    sequences.set(topic, last.sequence)
  }
  return sequences
}
