// Runs in the browser: a log in IndexedDB, with functions that the test calls.
import { EventLog } from '@goethe/core'
import { BrowserLevel } from 'browser-level'

declare global {
  var append: (texts: string[]) => Promise<{ firstSequence: number; lastSequence: number }>
  var openAgain: () => Promise<unknown>
  var closeLog: () => Promise<void>
  var read: () => Promise<string[]>
  var firstFollowed: (text: string) => Promise<string>
}

const log = await EventLog.open(new BrowserLevel('events'))
const encoder = new TextEncoder()

globalThis.append = async (texts) => {
  const { firstSequence, lastSequence } = await log.append(
    'orders',
    texts.map((text) => encoder.encode(text)),
  )
  return { firstSequence, lastSequence }
}

globalThis.closeLog = () => log.close()

globalThis.openAgain = () =>
  EventLog.open(new BrowserLevel('events')).then(
    (again) => again.close().then(() => 'opened'),
    (error: { code?: string }) => error.code,
  )

globalThis.read = async () => {
  const events = await log.read('orders').toArray()
  return events.map((event) => event.text())
}

globalThis.firstFollowed = async (text) => {
  const events = log.read('orders', { from: 'end', follow: true })[Symbol.asyncIterator]()
  const next = events.next()
  await append([text])
  const { value } = await next
  await events.return?.()
  return value.text()
}
