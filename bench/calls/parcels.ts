/** The contents of the stores: the scans of parcels in 100 days, the cursors of their readers, and mails that have failed. */
import type { BasicLogApi, NewEvent } from '@goethe/core'
import { numbers } from '../postgres/laps'
import type { Query } from './tables'

export interface Scan {
  topic: string
  key: string
  timeMs: number
  parcel: string
}

export const dayMs = 86_400_000
export const startMs = Date.UTC(2026, 0)
export const days = 100
export const failedMails = 1000

const scansTogether = 500

export class Parcels {
  /** Half of the scans are in the topic `depot`. The others are spread over a topic for each van. */
  readonly vans: number
  readonly #scans: number

  constructor(scans: number) {
    this.#scans = scans
    this.vans = scans / 100
  }

  /** Every fifth scan arrives after up to 500 later ones. No two have the same time. */
  scan(number: number): Scan {
    const place = number - (number % 5 === 0 ? (number * 7919) % 499 : 0)
    const seconds = Math.floor((place * days * dayMs) / this.#scans / 1000)
    return {
      topic: number % 2 === 0 ? 'depot' : `van-${(number >> 1) % this.vans}`,
      key: `scan-${number}`,
      timeMs: startMs + 1000 * seconds + (number % 1000),
      parcel: `parcel:${Math.floor(number / 1000) * 50 + ((number >> 1) % 50)}`,
    }
  }

  /** A parcel has 20 scans, which lie among 1,000 others. */
  parcelFor(call: number): string {
    return `parcel:${(call * 7919) % (this.#scans / 20)}`
  }

  /** Scans for the topic `depot`, which follow the stored ones. */
  newScans(first: number, count: number): Scan[] {
    return numbers(count, first).map((number) => this.scan(this.#scans + 2 * number))
  }

  async fillLog(log: BasicLogApi): Promise<void> {
    for (const scans of this.#chunks()) {
      const topics = [...Map.groupBy(scans, ({ topic }) => topic)]
      await Promise.all(topics.map(([topic, some]) => log.append(topic, some.map(eventOf))))
    }
    for (const prefix of this.#prefixes()) await log.cursor({ prefix }, 'router').seek('start')
    await log.append(
      'mails',
      numbers(failedMails).map((data) => ({ data })),
    )
    const mailer = log.consumer('mails', 'mailer', { maxAttempts: 1 })
    const fail = (): Promise<void> => Promise.reject(new Error('No such address'))
    const running = mailer.run(fail, { concurrency: 100, onError: () => undefined })
    await mailer.idle()
    await mailer.close()
    await running
  }

  async fillTables(query: Query): Promise<void> {
    for (const scans of this.#chunks()) await insert(query, scans)
    for (const prefix of this.#prefixes()) await query('insert into cursors values ($1, 0)', prefix)
    await query(`insert into letters (id) values (${numbers(failedMails).join('), (')})`)
    await query('analyze')
  }

  *#chunks(): Iterable<Scan[]> {
    for (let first = 0; first < this.#scans; first += scansTogether)
      yield numbers(scansTogether, first).map((number) => this.scan(number))
  }

  #prefixes(): string[] {
    return numbers(this.vans / 10, 1).map((number) => `van-${number}`)
  }
}

export function eventOf({ key, timeMs, parcel }: Scan): NewEvent {
  return { type: 'Scanned', tags: [parcel], key, time: new Date(timeMs), data: { parcel } }
}

/** Resolves with the number of scans whose keys were new. */
export async function insert(query: Query, scans: readonly Scan[]): Promise<number> {
  const rows = scans.map((_, row) => `($${numbers(5, 5 * row + 1).join(', $')})`)
  const values = scans.flatMap(({ topic, key, timeMs, parcel }) => [
    topic,
    key,
    timeMs,
    parcel,
    JSON.stringify({ parcel }),
  ])
  const text = `insert into events (topic, key, ms, parcel, data) values ${rows.join(', ')}
    on conflict do nothing returning 1`
  return (await query(text, ...values)).length
}
