import { expect, it } from 'vitest'
import {
  appendSmallEvents,
  mebibyte,
  tableBytesIn,
  timeout,
  trimBesideExports,
} from '../../core/tests-support/kept-space.js'
import { entriesIn, newWorld } from '../tests-support/world.js'

it(
  'a log frees the space that an export has kept, and still equals its bucket',
  { timeout },
  async () => {
    await using world = await newWorld()
    const first = await world.open('one')
    await appendSmallEvents(first)
    // Closing moves the events from LevelDB's memory to its tables.
    await first.close()
    expect(tableBytesIn(world.path('one'))).toBeGreaterThan(8 * mebibyte)
    const log = await world.open('one')
    const errors: unknown[] = []
    log.on('error', (error) => errors.push(error))

    await trimBesideExports(log, [log], () => world.time.advance(1000))
    const bytesLater = (): number => {
      world.time.advance(1000)
      return tableBytesIn(world.path('one'))
    }
    await expect.poll(bytesLater).toBeLessThan(4 * mebibyte)

    await log.close()
    expect(errors).toEqual([])
    expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('one')))
  },
)
