/** A process that restores a log, and appends until it is killed. */
import { writeSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { type BucketOptions, openBucketLog } from '@goethe/bucket'

export interface Job {
  readonly round: number
  readonly directory: string
  readonly bucket: BucketOptions
}

const appendsInFlight = 8

/** Prints a line for each acknowledged event: its sequence and its text. */
export async function work({ round, directory, bucket }: Job): Promise<void> {
  process.once('disconnect', () => process.exit())
  const log = await openBucketLog(directory, { bucket, durability: 'bucket' })
  let count = 0
  const lane = async (): Promise<never> => {
    for (; ; await sleep(Math.random() * 10)) {
      const text = `${round}-${++count}`
      const { firstSequence } = await log.append('orders', { payload: text, tags: [`r:${round}`] })
      writeSync(1, `${firstSequence} ${text}\n`)
    }
  }
  // Some kills meet a checkpoint or a collection.
  const purges = round % 3 === 0 ? [log.bucket.purge()] : []
  await Promise.all([...purges, ...Array.from({ length: appendsInFlight }, lane)])
}
