// Creates the bytes that docs/internals/storage.md shows, from a small log with a fixed id and a fixed time.
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { vi } from 'vitest'

/** Returns the keys, values and frames by the names that the page gives them. */
export async function storedBytes(): Promise<Map<string, Uint8Array>> {
  // A log's id is random. This makes it 00010203-0405-4607-8809-0a0b0c0d0e0f. So is the name of a span.
  vi.stubGlobal('crypto', {
    getRandomValues: (bytes: Uint8Array) => bytes.map((_, index) => index),
  })
  const database = newDatabase()
  const log = await EventLog.open(database, { clock: manualClock() })
  await fill(log)
  vi.unstubAllGlobals()
  const named = new Map<string, Uint8Array>()
  for await (const [key, value] of database.iterator()) {
    const name = nameOf(key)
    named.set(`${name} key`, key)
    named.set(`${name} value`, value)
  }
  for (const [type, frame] of await frames(log)) named.set(`${type} frame`, frame)
  await log.close()
  return new Map([...named, ...(await timeEntries())])
}

/** The entries of another log, which has an event out of order. */
async function timeEntries(): Promise<Map<string, Uint8Array>> {
  const database = newDatabase()
  await using log = await EventLog.open(database, { clock: manualClock() })
  await log.append('orders', 'Faust')
  await log.append('orders', 'Goetz', { time: '2025-12-31' })
  const entries = (await database.iterator().all()).filter(([key]) => nameOf(key) === 'times')
  const named = new Map<string, Uint8Array>()
  for (const [at, [key, value]] of entries.entries()) {
    const name = ['note', 'last id'][at]
    named.set(`times ${name} key`, key).set(`times ${name} value`, value)
  }
  return named
}

function newDatabase(): MemoryLevel<Uint8Array, Uint8Array> {
  return new MemoryLevel<Uint8Array, Uint8Array>({ keyEncoding: 'view', valueEncoding: 'view' })
}

async function fill(log: EventLog): Promise<void> {
  const encoder = new TextEncoder()
  const payloads = ['Faust', 'Egmont', 'Tasso'].map((text) => encoder.encode(text))
  await log.append('orders', payloads, { producer: { id: 'till-3', sequence: 7 } })
  await log.setRetention('orders', { count: 1000 })
  const consumer = log.consumer('orders', 'billing')
  const held = []
  for await (const delivery of consumer) {
    held.push(delivery)
    if (held.length < 3) continue
    await held[0]?.ack()
    await held[2]?.ack()
    break
  }
}

/** Returns the sublevel of a key, and for `meta` also the name of the entry. */
function nameOf(key: Uint8Array): string {
  const [, sublevel = '', rest = ''] = new TextDecoder('latin1').decode(key).split('!')
  return sublevel === 'meta' ? `meta ${rest.split(':')[0]}` : sublevel
}

/** Exports the log, and returns one frame of each type. */
async function frames(log: EventLog): Promise<Map<string, Uint8Array>> {
  const types = ['header', 'topic', 'commit', 'cursor', 'producer', 'end']
  const found = new Map<string, Uint8Array>()
  await log.exportTo((frame) => {
    found.set(types[(frame[0] ?? 0) - 1] ?? '', frame.slice())
  })
  return found
}
