/** Stores the readings of meters, which arrive late, in any order, and often more than once. */
import type { EventLogApi, LogEvent, TimeInput } from 'goethe'

/** What a meter sends. It repeats a message until the server has acknowledged it. */
export interface Message {
  /** Unique for one meter. */
  id: string
  /** When the meter took the reading, in ISO 8601. */
  at: string
  wattHours: number
}

export interface Reading {
  at: Date
  wattHours: number
}

/** Stores the messages that are new, and returns their number. */
export async function receive(
  log: EventLogApi,
  device: string,
  messages: readonly Message[],
): Promise<number> {
  if (messages.length === 0) return 0
  const readings = messages.map(({ id, at, wattHours }) => ({
    data: wattHours,
    tags: [`device:${device}`],
    time: at,
    key: JSON.stringify([device, id]),
  }))
  const [receipt] = await log.appendAll([
    { topic: 'readings', payloads: readings },
    // The key lets the log skip a device that it knows.
    { topic: 'devices', payloads: { data: device, key: device } },
  ])
  return receipt!.count
}

/** The last reading that a device has taken up to a time. */
export async function readingAt(
  log: EventLogApi,
  device: string,
  time: TimeInput,
): Promise<Reading | undefined> {
  const match = { tags: [`device:${device}`] }
  const event = await log.seek('readings', time, { nearest: 'previous', match })
  return event && readingOf(event)
}

/** The latest reading of each device, whichever of its messages has arrived last. */
export async function currentStates(log: EventLogApi): Promise<Map<string, Reading | undefined>> {
  const states = new Map<string, Reading | undefined>()
  for await (const event of log.read('devices')) {
    const device = event.data as string
    states.set(device, await readingAt(log, device, 'latest'))
  }
  return states
}

function readingOf({ time, data }: LogEvent): Reading {
  return { at: time, wattHours: data as number }
}
