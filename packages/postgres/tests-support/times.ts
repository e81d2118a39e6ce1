/** Logs with events that are out of order. */
import type { EventLogApi, ReadOptions, ReadTopics } from '@goethe/core/internal/api'

export const may = (day: number): Date => new Date(Date.UTC(2019, 4, day))

/** Appends a live event to 'live', and then one to 'scans' for each of these days of May. */
export async function appendLate(log: EventLogApi, ...days: number[]): Promise<void> {
  await log.append('live', 'live')
  for (const day of days) {
    const scan = { type: 'Scanned', tags: [`parcel:${day}`, 'depot:1'], payload: String(day) }
    await log.append('scans', scan, { time: may(day) })
  }
}

export async function textsOf(
  log: EventLogApi,
  options: ReadOptions = { since: may(1), until: may(31) },
  topics: ReadTopics = 'scans',
): Promise<string[]> {
  return (await log.read(topics, options).toArray()).map((event) => event.text())
}
