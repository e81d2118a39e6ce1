import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import { type ConsumerOptions, EventLog, type ReadTopics, holdFormat } from '../../index.js'

const inherits = { inheritProgress: true }
const dead = { maxAttempts: 1, deadLetter: 'unsent' }
const both = ['mails', 'texts']

describe('a rolling update', () => {
  it.each([false, true])(
    "loses no event of a topic that it adds from 'end' (restart: %s)",
    async (restarts) => {
      const db = new MemoryLevel()
      let log = await EventLog.open(db)
      await log.append('texts', 'before')
      const earlier = start(log, 'mails', { from: 'end' })
      await earlier.consumer.idle()
      let later = start(log, both, { ...inherits, from: 'end' })
      await later.warned
      await log.append('texts', 'meanwhile')
      expect((await log.cursors()).map(({ topic }) => topic)).toEqual(['mails'])
      if (restarts) {
        await log.close()
        await db.open()
        log = await EventLog.open(db)
        later = start(log, both, { ...inherits, from: 'end' })
      } else await earlier.stop()
      expect(await later.stop()).toEqual(['meanwhile'])
      await log.close()
    },
  )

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

  it.each(changes)(
    'from %j to %j goes back and forth without the option, with its dead letters',
    async (before, after) => {
      await using log = await EventLog.open(new MemoryLevel())
      await start(log, before).stop()
      await log.append('mails', 'failed')
      await giveUp(log, after, inherits)
      expect(await start(log, before).stop()).toEqual([])
      await log.replayDeadLetters('unsent')
      expect(await start(log, before).stop()).toEqual(['failed'])
      for (const topics of [after, before, after]) {
        await log.append('mails', 'next')
        expect(await start(log, topics).stop()).toEqual(['next'])
      }
    },
  )
})

describe('a dead letter of earlier topics', () => {
  it('stays while only workers with other topics run, until its cursor is deleted', async () => {
    await using log = await EventLog.open(new MemoryLevel())
    await log.append('mails', 'failed')
    await giveUp(log, 'mails')
    await start(log, both, { from: 'end' }).stop()
    await log.append('texts', 'text')
    const later = start(log, both)
    await later.consumer.idle()
    const { count, refused } = await log.replayDeadLetters('unsent')
    expect([count, refused?.reason]).toEqual([0, expect.stringContaining('delete the cursor')])
    await log.cursor('mails', 'mailer').delete()
    expect(await log.replayDeadLetters('unsent')).toEqual({ count: 1, unknown: 0 })
    expect(await later.stop()).toEqual(['text', 'failed'])
  })

  it.each([false, true])(
    'never goes to another cursor in a log that release 0.4 opens (hold: %s)',
    async (holds) => {
      const options = holds ? { keepFormat: holdFormat(['attributes', 'lists']) } : {}
      await using log = await EventLog.open(new MemoryLevel(), options)
      await log.append('mails', 'failed')
      await giveUp(log, 'mails')
      await log.cursor('mails', 'mailer').delete()
      await start(log, both, { from: 'end' }).stop()
      const { refused } = await log.replayDeadLetters('unsent')
      expect(refused?.reason).toEqual(holds ? expect.stringContaining("'fields'") : undefined)
      expect(log.status().features.includes('fields')).toBe(!holds)
      expect(await start(log, both).stop()).toEqual(holds ? [] : ['failed'])
    },
  )
})

it('a program may move the cursor dead-letter-replay past letters that it has passed', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('mails', ['a', 'b', 'c', 'd', 'e'])
  await giveUp(log, 'mails')
  for (const { id, sequence } of await log.read('unsent').toArray())
    if (sequence !== 4) await log.settleDeadLetter('unsent', id, 'discard')
  for (const position of [2, new Date(0)])
    await log.cursor('unsent', 'dead-letter-replay').seek(position)
  await log.replayDeadLetters('unsent')
  expect(await start(log, 'mails').stop()).toEqual(['d'])
})

interface Worker {
  readonly consumer: ReturnType<EventLog['consumer']>
  readonly warned: Promise<string>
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
  let onWarning!: (message: string) => void
  const warned = new Promise<string>((resolve) => (onWarning = resolve))
  const consumer = log.consumer(topics, 'mailer', { onWarning, ...options })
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
  return { consumer, warned, stop }
}

async function giveUp(log: EventLog, topics: ReadTopics, options?: ConsumerOptions): Promise<void> {
  await start(log, topics, { ...dead, ...options }, true).stop()
}
