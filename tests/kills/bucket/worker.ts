/** A process that restores a log, and appends until it is killed. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type BucketOptions, openBucketLog } from '@goethe/bucket'
import { endWithParent } from '../processes.js'
import { writeReport } from '../reports.js'

export interface Job {
  readonly round: number
  readonly directory: string
  readonly bucket: BucketOptions
}

export interface Message {
  readonly type: 'appended'
  readonly sequence: number
  readonly text: string
}

const report: (message: Message) => void = writeReport

const appendsInFlight = 8

export async function work({ round, directory, bucket }: Job): Promise<void> {
  endWithParent()
  const log = await openBucketLog(directory, { bucket, durability: 'bucket' })
  let count = 0
  const lane = async (): Promise<never> => {
    for (; ; await sleep(Math.random() * 10)) {
      const text = `${round}-${++count}`
      const { firstSequence } = await log.append('orders', { payload: text, tags: [`r:${round}`] })
      report({ type: 'appended', sequence: firstSequence, text })
    }
  }
  // Some kills meet a checkpoint or a collection.
  const purges = round % 3 === 0 ? [log.bucket.purge()] : []
  await Promise.all([...purges, ...Array.from({ length: appendsInFlight }, lane)])
}
