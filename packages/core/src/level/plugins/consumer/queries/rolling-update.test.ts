/** The cases that need this engine's order of steps or its format. conformance/changed-consumers.ts has the others. */
import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import { anyMatch } from '../../../../contract/consumer/open-workers.js'
import { type ConsumerOptions, EventLog, type ReadTopics } from '../../../../index.js'

const inherits = { inheritProgress: true }
const dead = { maxAttempts: 1, deadLetter: 'unsent' }
const both = ['mails', 'texts']

describe('a rolling update', () => {
  const changes: [ReadTopics, ReadTopics][] = [
    ['mails', both],
    [both, 'mails'],
    [both, { prefix: 'mail' }],
  ]

  it.each(changes)(
    'from %j to %j repeats nothing if both workers return at about the same time',
    async (before, after) => {
      for (const headStart of [-300, -100, -30, -10, -1, 0, 10, 30, 60, 100, 200, 400, 1000]) {
        await using log = await EventLog.open(new MemoryLevel())
        await start(log, before).stop()
        await log.append('mails', ['a', 'b'])
        const starts = [() => start(log, after, inherits), () => start(log, before)]
        if (headStart < 0) starts.reverse()
        const first = starts[0]!()
        for (let turn = 0; turn < Math.abs(headStart); turn++) await Promise.resolve()
        const workers = [first, starts[1]!()]
        const handled = await Promise.all(workers.map(({ stop }) => stop()))
        expect(handled.flat(), `head start ${headStart}`).toEqual(['a', 'b'])
      }
    },
  )
})

describe('a dead letter of earlier topics', () => {
  it('gives the log the feature `fields` when it goes to another cursor', async () => {
    await using log = await EventLog.open(new MemoryLevel())
    await log.append('mails', 'failed')
    await giveUp(log, 'mails')
    await log.cursor('mails', 'mailer').delete()
    await start(log, both, { from: 'end' }).stop()
    const { refused } = await log.replayDeadLetters('unsent')
    expect(refused).toBeUndefined()
    expect(log.status().features).toContain('fields')
    expect(await start(log, both).stop()).toEqual(['failed'])
  })
})

interface Worker {
  /** Stops the worker once it is idle, and resolves with the texts of its events. */
  stop(): Promise<string[]>
}

function start(
  log: EventLog,
  topics: ReadTopics,
  options: ConsumerOptions = {},
  fails = false,
): Worker {
  const handled: string[] = []
  const consumer = log.consumer(topics, 'mailer', {
    onWarning: () => undefined,
    ...anyMatch,
    ...options,
  })
  const running = consumer.run((event, delivery) =>
    fails ? delivery.nack() : void handled.push(event.text()),
  )
  running.catch(() => undefined)
  const stop = async (): Promise<string[]> => {
    await Promise.race([running, consumer.idle()])
    await consumer.close()
    await running
    return handled
  }
  return { stop }
}

async function giveUp(log: EventLog, topics: ReadTopics): Promise<void> {
  await start(log, topics, dead, true).stop()
}
