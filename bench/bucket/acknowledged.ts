/** Appends that wait for the bucket, against a PUT of 700 bytes. Litestream has no such mode. */
import { randomBytes, randomUUID } from 'node:crypto'
import { eachInFlight } from '../events/in-flight'
import { shopOn } from '../everyday/shops'
import { measureRate } from '../src/measure'
import type { Contestant, Scenario } from '../src/scenario'
import { placeOf } from './distant-bucket'

const uploads = 30

const put: Contestant = {
  name: 'one PUT at a time',
  async run() {
    const { bucketSettings } = await import('@goethe/bucket')
    const { systemClock } = await import('@goethe/core')
    const { bucket } = bucketSettings(placeOf(randomUUID()), systemClock())
    const bytes = randomBytes(700)
    const send = (count: number) => eachInFlight(count, 1, () => bucket.put(randomUUID(), bytes))
    await send(3)
    return measureRate(uploads, () => send(uploads))
  },
}
const lone = appending('one append at a time', 1)
const many = appending('1,000 in flight', 1000)

export const acknowledgedScenario: Scenario = {
  name: 'acknowledged',
  title: "appends with durability 'bucket'",
  unit: 'calls/s',
  contestants: [put, lone, many],
  goals: [
    // An append may take 1.3 times as long as a PUT.
    { ours: lone.name, theirs: put.name, atLeast: 0.77 },
    { ours: many.name, theirs: lone.name, atLeast: 500 },
  ],
}

function appending(name: string, inFlight: number): Contestant {
  return {
    name,
    async run({ directory }) {
      const { openBucketLog } = await import('@goethe/bucket')
      const bucket = placeOf(randomUUID())
      const shop = shopOn(await openBucketLog(directory, { bucket, durability: 'bucket' }), true)
      let order = 0
      const append = (times: number) =>
        eachInFlight(times * inFlight, inFlight, async () => shop.append(order++, 0))
      await append(5)
      const sample = await measureRate(uploads * inFlight, () => append(uploads))
      await shop.close()
      return sample
    },
  }
}
