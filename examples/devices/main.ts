import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openLog } from 'goethe'
import { type Message, currentStates, readingAt, receive } from './readings.ts'

await using folder = await mkdtempDisposable(join(tmpdir(), 'goethe-devices-'))
await using log = await openLog(folder.path)

/** The messages of a meter that takes a reading at each of these hours. */
function messagesOf(watts: number, hours: readonly number[]): Message[] {
  return hours.map((hour) => ({
    id: `reading-${hour}`,
    at: `2026-03-01T${hour}:00Z`,
    wattHours: watts * hour,
  }))
}

const batches: [device: string, messages: Message[]][] = [
  ['attic', messagesOf(100, [10, 11, 12])],
  // The attic's meter has missed the acknowledgement, so it sends two readings again.
  ['attic', messagesOf(100, [11, 12, 13])],
  // The cellar's meter was offline. It sends its newest reading first, and the older ones later.
  ['cellar', messagesOf(30, [14])],
  ['cellar', messagesOf(30, [10, 11, 12, 13])],
]
for (const [device, messages] of batches) {
  const count = await receive(log, device, messages)
  console.log(`${device}: ${count} of ${messages.length} new`)
}

const reading = await readingAt(log, 'cellar', '2026-03-01T11:30Z')
console.log(`cellar at 11:30: ${reading?.wattHours} Wh`)

for (const [device, state] of await currentStates(log))
  console.log(`${device} now: ${state?.wattHours} Wh since ${state?.at.toISOString()}`)
