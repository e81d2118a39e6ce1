import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { openLog } from '../index.js'
import { Pace } from '../system/pace.js'

afterEach(() => void vi.restoreAllMocks())

it.for([true, false])(
  'a page of many topics leaves the event loop its turn (states loaded: %s)',
  async (areLoaded) => {
    await using folder = await tempFolder()
    const topics = Array.from({ length: 40 }, (_, at) => `user-${at}`)
    const ids: bigint[] = []
    {
      await using writer = await openLog(folder.path, { durability: 'os' })
      // The postings of each topic fill two pages of the index.
      for (let round = 0; round < 70; round++) {
        const receipts = await writer.appendAll(topics.map((topic) => ({ topic, payloads: topic })))
        ids.push(receipts[0]!.firstId)
      }
    }
    await using log = await openLog(folder.path)
    // This loads the states of the topics, and only the last of their postings.
    if (areLoaded) for (const topic of topics) await log.seek(topic, ids.at(-1)! + 1000n)
    // Each read takes a millisecond, which is too little for the thread pool.
    let reads = 0
    const tryRead = Reflect.get(Pace.prototype, 'tryRead')
    vi.spyOn(performance, 'now').mockImplementation(() => reads)
    vi.spyOn(Pace.prototype, 'tryRead').mockImplementation(function (this: Pace, ...read) {
      reads++
      return tryRead.apply(this, read)
    })
    await nextTurn()
    const readsInFirstTurn = nextTurn().then(() => reads)
    const events = await log.read(topics, { from: ids[35]!, limit: 40 }).toArray()
    expect(events.map(({ topic }) => topic)).toEqual(topics)
    // The turn is due after 10 ms.
    expect(await readsInFirstTurn).toBeGreaterThan(0)
    expect(await readsInFirstTurn).toBeLessThanOrEqual(11)
  },
)
