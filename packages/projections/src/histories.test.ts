import { Readable } from 'node:stream'
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test, vi } from 'vitest'
import { copyOf } from '../../core/tests-support/copies.js'
import { steadyLevel } from '../../core/tests-support/unsteady-level.js'
import { levelTally } from '../tests-support/level-tally.js'
import type { Tally } from '../tests-support/tally.js'
import { Projection } from './index.js'

const missing = { code: 'GOETHE_EVENT_NOT_FOUND' }

let clock: ReturnType<typeof manualClock>
let blue: EventLog
let green: EventLog
let tally: Tally

beforeEach(async () => {
  const level = steadyLevel()
  clock = manualClock()
  blue = await EventLog.open(level, { clock })
  await blue.append('orders', 'common')
  green = await EventLog.open(await copyOf(level), { clock })
  tally = levelTally(new MemoryLevel())
  await catchUp(blue)
  return () => Promise.all([blue.close(), green.close()])
})

async function append(log: EventLog, text: string, topic = 'orders'): Promise<void> {
  clock.advance(1000)
  await log.append(topic, text)
}

async function catchUp(log: EventLog, options = tally.projection(1)): Promise<void> {
  await using projection = new Projection(log, '*', { ...options, onError: () => undefined })
  await projection.catchUp()
}

/** A projection that waits for `other` before its transaction with this number. */
function overtaken(version: number, transaction: number, other: () => Promise<void>) {
  const options = tally.projection(version)
  const update = options.store.update.bind(options.store)
  let count = 0
  options.store.update = async (plan) => {
    if (++count === transaction) await other()
    await update(plan)
  }
  return options
}

test('an instance applies nothing on a position that another has stored in another history', async () => {
  await append(blue, 'blue')
  await append(green, 'green')
  const options = overtaken(1, 1, () => catchUp(blue))
  await expect(catchUp(green, options)).rejects.toMatchObject(missing)
  expect(await tally.read()).toEqual(['1 common', '2 blue'])
})

test('an instance applies the rest of its batch on a position of its own history', async () => {
  await append(blue, 'shared')
  await using behind = await EventLog.open(new MemoryLevel())
  const backup: Uint8Array[] = []
  await blue.exportTo((chunk) => void backup.push(Buffer.from(chunk)))
  await behind.importFrom(Readable.from(backup))
  await append(blue, 'rest')
  await catchUp(
    blue,
    overtaken(1, 1, () => catchUp(behind)),
  )
  expect(await tally.read()).toEqual(['1 common', '2 shared', '3 rest'])
})

test('an instance does not publish a version that another has moved into another history', async () => {
  await append(blue, 'blue')
  const stop = new AbortController()
  // The transactions create the version, apply the common event, and publish.
  const options = overtaken(2, 3, async () => {
    await using other = new Projection(blue, '*', {
      ...tally.projection(2),
      apply: () => stop.abort(),
    })
    vi.spyOn(blue, 'topics').mockImplementation(() =>
      stop.signal.aborted ? Promise.reject(new Error('ended')) : Promise.resolve([]),
    )
    await expect(other.catchUp()).rejects.toThrow('ended')
  })
  await expect(catchUp(green, options)).rejects.toMatchObject(missing)
  expect(await tally.read()).toEqual(['1 common'])
})

test.each(['orders', 'refunds'])(
  'a projection drops events of %s if another copy answers after the read',
  async (topic) => {
    await append(green, 'green 1')
    await append(blue, 'blue', topic)
    await append(green, 'green 2')
    vi.spyOn(green, 'read').mockImplementationOnce(blue.read.bind(blue))
    await expect(catchUp(green)).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
    await catchUp(green)
    expect(await tally.read()).toEqual(['1 common', '2 green 1', '3 green 2'])
  },
)

test.each([
  ['trimmed', () => blue.trim('orders', { before: 3 })],
  ['deleted', () => blue.deleteTopic('orders')],
])('a projection applies an event that is %s before it has the point', async (_, remove) => {
  await append(blue, 'blue')
  const history = blue.history.bind(blue)
  vi.spyOn(blue, 'history').mockImplementation(async (options) => {
    if (options?.at !== undefined) await remove()
    return history(options)
  })
  await catchUp(blue)
  expect(await tally.read()).toEqual(['1 common', '2 blue'])
})
