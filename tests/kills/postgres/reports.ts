/** What the processes tell the judge. */
import type { LogEvent } from '@goethe/core'
import { type Reported, writeReport } from '../reports.js'

export const topics: string[] = ['orders', 'tickets']

/** The ways in which each process writes. */
export const ways = ['plain', 'key', 'expect', 'unless', 'within', 'beside', 'schedule'] as const
export type Way = (typeof ways)[number]

/** An event's text is 'SERIES NUMBER', perhaps with a third word. The numbers of a series must be stored as 1, 2, 3 and so on. */
export interface Seen {
  readonly text: string
  readonly sequence: number
  readonly id: string
}

export type Message =
  | { type: 'wrote'; way: Way; appended?: Seen; scheduled?: string }
  | { type: 'refused'; text: string }
  | { type: 'read'; event: Seen }
  | { type: 'received' | 'handled' | 'acked'; event: Seen; attempt: number }
  | { type: 'stopped' }

export type Report = Reported<Message>

export const report: (message: Message) => void = writeReport

export function seenOf(event: LogEvent): Seen {
  return { text: event.text(), sequence: event.sequence, id: String(event.id) }
}
