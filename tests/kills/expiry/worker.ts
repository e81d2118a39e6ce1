/** Expires the topics of one round. Its writer aims at the moment between the last look at a topic and its deletion. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type ExpiryLog, expireTopics, isGoetheError, systemClock } from '@goethe/core'
import { endWithParent } from '../processes.js'
import { writeReport } from '../reports.js'
import { type Target, open } from './ways.js'

export interface Job extends Target {
  readonly prefix: string
  /** The events before this time are old, however long the round takes. */
  readonly beforeMs: number
}

export type Message =
  | { type: 'acknowledged'; id: string }
  | { type: 'deleting' | 'refused' | 'finished' }

export async function work(job: Job): Promise<void> {
  endWithParent()
  const log = await open(job)
  const writer = job.way === 'directory' ? log : await open(job)
  const writes: Promise<void>[] = []
  const write = async (topic: string): Promise<void> => {
    if (Math.random() < 0.7) await sleep(Math.random() * 10)
    const { lastId } = await writer.append(topic, 'young')
    report({ type: 'acknowledged', id: String(lastId) })
  }
  const inFlight = new Set<string>()
  const watched: ExpiryLog = {
    read: (topics, options) => log.read(topics, options),
    topics: (options) => log.topics(options),
    describe: (topic) => log.describe(topic),
    trim: (topic, options) => log.trim(topic, options),
    async deleteTopic(topic, options) {
      report({ type: 'deleting' })
      if (Math.random() < 0.2) writes.push(write(topic))
      inFlight.add(topic)
      await log
        .deleteTopic(topic, options)
        .catch((error: unknown) => {
          if (isGoetheError(error, 'GOETHE_CONFLICT')) report({ type: 'refused' })
          throw error
        })
        .finally(() => {
          // The oldest call in flight is probably the one that the log works on now.
          inFlight.delete(topic)
          const [next = topic] = inFlight
          if (Math.random() < 0.3) writes.push(write(next))
        })
    },
  }
  const clock = { ...systemClock(), now: () => BigInt(job.beforeMs + 1) * 1_000_000n }
  await expireTopics(watched, job.prefix, { ageMs: 1, deleteEmpty: true, clock })
  await Promise.all(writes)
  report({ type: 'finished' })
}

const report: (message: Message) => void = writeReport
