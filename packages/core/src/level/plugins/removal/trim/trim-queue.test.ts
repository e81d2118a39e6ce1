import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import {
  FaultyLevel,
  type WrittenOperation,
  holdNextWrite,
  until,
} from '../../../../../tests-support/faulty-level.js'
import { problemsOf } from '../../../../../tests-support/problems.js'
import { EventLog, type ReadTopics } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'
import { deletesPerBatch } from '../../tuning.js'

const text = (bytes: Uint8Array): string => new TextDecoder().decode(bytes)
const names = (count: number): string[] => Array.from({ length: count }, (_, at) => `t-${at}`)

/** Each round is one commit, with a block of each topic. `writes` has the keys of each later write. */
async function filled(topics: readonly string[], rounds: number) {
  const [level, clock] = [new FaultyLevel(new MemoryLevel()), manualClock()]
  const log = await EventLog.open(level, { clock, retentionIntervalMs: 1e9 })
  for (let round = 0; round < rounds; round++)
    await log.appendAll(topics.map((topic) => ({ topic, payloads: ['event'] })))
  const writes: string[][] = []
  level.on('write', (operations: WrittenOperation[]) => {
    writes.push(operations.map(({ key }) => text(key)))
  })
  return { level, clock, log, writes }
}

const countsOf = (log: EventLog, topics: readonly string[]): Promise<number[]> =>
  Promise.all(topics.map(async (topic) => (await log.describe(topic)).count))

/** Starts `call` while the write of `first` is in flight, and ends that write once the call's own commit waits behind it. */
async function behind<Result>(
  { level, log }: { level: FaultyLevel; log: EventLog },
  first: () => Promise<unknown>,
  call: () => Promise<Result>,
): Promise<Result> {
  const { held, release } = holdNextWrite(level)
  const writing = first()
  await held
  const { queuedBytes } = log.status()
  const running = call()
  await until(() => log.status().queuedBytes > queuedBytes)
  release()
  return (await Promise.all([running, writing]))[0]
}

describe('removals that wait together', () => {
  const topics = names(60)
  const removals: Record<string, (log: EventLog) => Promise<unknown>> = {
    trims: (log) => Promise.all(topics.map((topic) => log.trim(topic, { before: 3 }))),
    deletions: (log) => Promise.all(topics.map((topic) => log.deleteTopic(topic))),
    retentions: (log) => log.enforceRetention(),
  }

  it.each(Object.keys(removals))('share their writes: %s', async (kind) => {
    const { log, writes } = await filled(topics, 4)
    await using _ = log
    for (const topic of topics) await log.setRetention(topic, { count: 2 })
    writes.length = 0
    await removals[kind]!(log)
    expect(writes.length).toBeLessThanOrEqual(12)
    expect(await log.read('*').toArray()).toHaveLength(kind === 'deletions' ? 0 : 120)
    expect(await problemsOf(log)).toEqual([])
  })

  it('get their own results', async () => {
    const { log } = await filled(names(5), 4)
    await using _ = log
    const results = await Promise.all(
      names(5).map((topic, at) => log.trim(topic, { before: at + 1 })),
    )
    expect(results.map(({ count }) => count)).toEqual([0, 1, 2, 3, 4])
    expect(await countsOf(log, names(5))).toEqual([4, 3, 2, 1, 0])
  })

  it('all reject if their write fails, and remove nothing', async () => {
    const { level, log } = await filled(names(3), 2)
    await using _ = log
    level.faults.write = () => Promise.reject(new Error('The disk is full'))
    const ends = await Promise.allSettled(names(3).map((topic) => log.trim(topic, { before: 2 })))
    expect(ends).toMatchObject(names(3).map(() => ({ reason: { code: 'GOETHE_WRITE_FAILED' } })))
    expect(await countsOf(log, names(3))).toEqual([2, 2, 2])
  })

  it('take bounded steps, and a short trim does not wait for the end of long ones', async () => {
    const { log, writes } = await filled(names(3), deletesPerBatch)
    await using _ = log
    const ended: string[] = []
    const trim = (topic: string, before: number) =>
      log.trim(topic, { before }).then(() => ended.push(topic))
    await Promise.all([trim('t-0', deletesPerBatch), trim('t-1', deletesPerBatch), trim('t-2', 2)])
    expect(ended[0]).toBe('t-2')
    const blocks = writes.map((keys) => keys.filter((key) => key.startsWith('!events!')).length)
    expect(Math.max(...blocks)).toBeLessThanOrEqual(deletesPerBatch)
    expect(await countsOf(log, names(3))).toEqual([1, 1, deletesPerBatch - 1])
    expect(await problemsOf(log)).toEqual([])
  })

  it('let a short trim go ahead of a large retention', async () => {
    const many = names(100)
    const { level, log, writes } = await filled(many, 25)
    await using _ = log
    await log.append('short', ['a', 'b'])
    await Promise.all(many.map((topic) => log.setRetention(topic, { count: 1 })))
    writes.length = 0
    const { held, release } = holdNextWrite(level)
    const retention = log.enforceRetention()
    await held
    const short = log.trim('short', { before: 2 })
    release()
    await Promise.all([short, retention])
    const at = writes.findIndex((keys) => keys.some((key) => key.endsWith('short')))
    expect(at).toBeLessThan(3)
    expect(writes[at]!.filter((key) => key.includes('t-'))).toEqual([])
    expect(await countsOf(log, many)).toEqual(Array(100).fill(1))
  })

  it('let the searches of a retention share their turns beside many short trims', async () => {
    const many = names(100)
    const { log } = await filled(many, 2)
    await using _ = log
    await Promise.all(many.map((topic) => log.setRetention(topic, { bytes: 'event'.length })))
    await log.append('queue', Array<string>(300).fill('job'))
    const retention = log.enforceRetention()
    let isEnforced = false
    void retention.finally(() => (isEnforced = true))
    let trims = 0
    while (!isEnforced) await log.trim('queue', { before: Math.min(++trims, 299) + 1 })
    expect(trims).toBeLessThan(15)
    expect(await countsOf(log, many)).toEqual(Array(100).fill(1))
  })

  it.each(['short', 'long'])(
    'leave an exact retention by bytes if a trim of %s interrupts its search',
    async (rival) => {
      const { log } = await filled(['long', 'short'], deletesPerBatch + 120)
      await using _ = log
      await log.setRetention('long', { bytes: 100 * 'event'.length })
      await Promise.all([log.enforceRetention(), log.trim(rival, { before: 8 })])
      expect(await countsOf(log, ['long'])).toEqual([100])
    },
  )

  it.each<[string, ReadTopics]>([
    ['its topic', 't-1'],
    ['a prefix', { prefix: 't-1' }],
    ['a list', ['other', 't-1']],
  ])('respect a hold of %s that is set during their step', async (_, held) => {
    const opened = await filled(names(3), 3)
    await using log = opened.log
    const results = await behind(
      opened,
      () => log.setHold(held, 'late', true),
      () => Promise.all(names(3).map((topic) => log.trim(topic, { before: 3 }))),
    )
    expect(results).toMatchObject([{ count: 2 }, { count: 0, heldBy: 'late' }, { count: 2 }])
    expect((await log.read('*').toArray()).filter(({ topic }) => topic === 't-1')).toHaveLength(3)
    expect(await problemsOf(log)).toEqual([])
  })

  it('count the lost events of each topic for a consumer of several', async () => {
    const { log } = await filled(names(4), 3)
    await using _ = log
    const worker = log.consumer('*', 'mailer', {
      hold: false,
      maxInFlight: 1,
      onWarning: () => undefined,
    })
    await (await worker[Symbol.asyncIterator]().next()).value.ack()
    await worker.close()
    await Promise.all(names(4).map((topic) => log.trim(topic, { before: 3 })))
    expect(await log.cursors()).toMatchObject([{ lost: 7 }])
  })
})

describe('retention', () => {
  it('goes on in the other topics after the error of one, and reports that error', async () => {
    const { level, log } = await filled(names(3), 3)
    await using _ = log
    await log.setHold('t-0', 'archive', true)
    for (const topic of names(3)) await log.setRetention(topic, { count: 1 })
    level.faults.value = (key, value) =>
      text(key) === '!cursors!t-0:archive' ? value.subarray(1) : value
    await expect(log.enforceRetention()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
    expect(await countsOf(log, names(3))).toEqual([3, 1, 1])
  })

  it('keeps the events of a topic whose retention is lifted during the step', async () => {
    const opened = await filled(names(2), 3)
    await using log = opened.log
    for (const topic of names(2)) await log.setRetention(topic, { count: 1 })
    await behind(
      opened,
      () => log.setRetention('t-0', null),
      () => log.enforceRetention(),
    )
    expect(await countsOf(log, names(2))).toEqual([3, 1])
  })
})

it('a trim finds its commits among those that an earlier trim has edited', async () => {
  const { log } = await filled([], 0)
  await using _ = log
  for (const topic of ['a', 'b', 'b', 'a', 'b', 'a'])
    await log.appendAll([topic, 'stays'].map((name) => ({ topic: name, payloads: ['event'] })))
  for (const topic of ['a', 'b']) await log.trim(topic, { before: 4 })
  expect(await problemsOf(log)).toEqual([])
  expect(await log.read('*').toArray()).toHaveLength(6)
})

it.each(['1h', '1m'] as const)(
  'trims leave no earlier entry in a time index with intervals of %s',
  async (interval) => {
    const [database, clock] = [new MemoryLevel(), manualClock()]
    {
      await using log = await EventLog.open(database, { clock, index: { interval: '1h' } })
      for (let count = 0; count < 2100; count++) {
        await log.append('a', 'event')
        clock.advance(6000)
      }
      await until(() => log.status().features?.includes('merges') === true)
    }
    await using log = await EventLog.open(database, { clock, index: { interval } })
    for (const before of [5, 700, 1500, 2101]) await log.trim('a', { before })
    expect(await database.keys({ gt: '!index!', lt: '!index"' }).all()).toHaveLength(1)
  },
)

describe('the deletion of a busy topic', () => {
  /** Queues an append during each of the next 500 writes. Returns the number of appends so far. */
  function keepBusy({ level, log }: { level: FaultyLevel; log: EventLog }): () => number {
    let count = 0
    level.faults.write = async (operations, write) => {
      const isLast = operations.some(({ type, key }) => type === 'del' && text(key) === '!topics!a')
      if (isLast) delete level.faults.write
      else if (count++ < 500)
        void log.appendAll(['a', 'stays'].map((topic) => ({ topic, payloads: 'new' })))
      await write(operations)
    }
    return () => count
  }

  it.each([{}, { ifUnused: true }])('ends with the options %j', async (options) => {
    const opened = await filled(['a'], 3)
    await using log = opened.log
    const appends = keepBusy(opened)
    await log.deleteTopic('a', options)
    expect(appends()).toBeLessThan(500)
    // The append that has waited behind the deletion begins the topic again.
    await log.append('a', 'last')
    const { last, count } = await log.describe('a')
    expect([last.sequence, count]).toEqual([2, 2])
    expect(await log.read('*').toArray()).toHaveLength(appends() + 2)
    expect(await problemsOf(log)).toEqual([])
  })

  it.each([1, 2, 3, 4])('with ifUnused spares a held event that follows write %i', async (due) => {
    const opened = await filled(['a'], 3)
    await using log = opened.log
    const match = { types: ['Held'] }
    const worker = log.consumer('*', 'audit', { hold: true, match })
    await Promise.all([worker.run(() => undefined), worker.idle().then(() => worker.close())])
    let count = 0
    const appends: Promise<unknown>[] = []
    opened.level.faults.write = (operations, write) => {
      if (++count <= due) appends.push(log.append('a', { type: count === due ? 'Held' : 'Other' }))
      return write(operations)
    }
    await log.deleteTopic('a', { ifUnused: true }).catch((error: unknown) => {
      expect(error).toMatchObject({ code: 'GOETHE_CONFLICT' })
    })
    await Promise.all(appends)
    expect(await log.read('a', { match }).toArray()).toHaveLength(count >= due ? 1 : 0)
  })
})

it.each([undefined, 'lastId'])('a retention right behind a deletion works: %s', async (option) => {
  const { level, log } = await filled(['a'], 1)
  await using _ = log
  await log.enforceRetention()
  const lastId = option && (await log.describe('a')).last.id
  let setting: Promise<void> | undefined
  level.faults.write = async (operations, write) => {
    if (operations.some(({ type, key }) => type === 'del' && text(key) === '!topics!a')) {
      const { queuedBytes } = log.status()
      setting = log.setRetention('a', { count: 1 })
      await until(() => log.status().queuedBytes > queuedBytes)
    }
    await write(operations)
  }
  await log.deleteTopic('a', lastId ? { lastId } : {})
  await setting
  await log.append('a', ['first', 'second'])
  await log.enforceRetention()
  expect(await countsOf(log, ['a'])).toEqual([1])
})

it('a deletion erases the trimmed events of its dead-letter topics, and of no others', async () => {
  const { log, writes } = await filled(['a'], 2)
  await using _ = log
  const worker = log.consumer('a', 'mailer', { deadLetter: 'dead', maxAttempts: 1 })
  await (await worker[Symbol.asyncIterator]().next()).value.nack()
  await worker.close()
  for (const topic of ['dead', 'other']) {
    await log.append(topic, ['trimmed', 'kept'])
    await log.trim(topic, { before: (await log.describe(topic)).last.sequence })
  }
  writes.length = 0
  await log.deleteTopic('a')
  const isWritten = (topic: string) => writes.flat().includes(`!topics!${topic}`)
  expect(['dead', 'other'].map(isWritten)).toEqual([true, false])
})

describe('a deletion with conditions', () => {
  it('removes the last event in the write that removes the topic', async () => {
    const { log, writes } = await filled(['a'], 3)
    await using _ = log
    await log.deleteTopic('a', { lastId: (await log.describe('a')).last.id })
    const blocks = writes.map((keys) => keys.filter((key) => key.startsWith('!events!')).length)
    expect(blocks).toEqual([2, 1])
    expect(await log.topics()).toEqual([])
    expect(await problemsOf(log)).toEqual([])
  })

  const rivals: Record<string, (log: EventLog) => Promise<unknown>> = {
    'a new event': (log) => log.append('t-1', 'new'),
    'a hold': (log) => log.setHold('t-1', 'late', true),
    'a hold of several topics': (log) => log.setHold(['other', 't-1'], 'late', true),
    'a scheduled event': (log) => log.schedule('t-1', 'later', { key: 'k', delayMs: 1000 }),
  }

  it.each(Object.keys(rivals))('fails alone after %s during its step', async (rival) => {
    const opened = await filled(names(3), 1)
    await using log = opened.log
    const lastIds = (await log.read('*').toArray()).map(({ id }) => id)
    const remove = (topic: string, at: number) =>
      log.deleteTopic(topic, { lastId: lastIds[at], ifUnused: true })
    const ends = await behind(
      opened,
      () => rivals[rival]!(log),
      () => Promise.allSettled(names(3).map(remove)),
    )
    const done = { status: 'fulfilled' }
    expect(ends).toMatchObject([done, { reason: { code: 'GOETHE_CONFLICT' } }, done])
    expect(await log.topics()).toEqual(['t-1'])
    const kept = rival === 'a new event' ? 'new' : 'event'
    expect((await log.read('*').toArray()).map((event) => event.text())).toEqual([kept])
    expect(await log.scheduled('t-1')).toHaveLength(rival === 'a scheduled event' ? 1 : 0)
    expect(await problemsOf(log)).toEqual([])
  })

  it('redacts a dead letter that a consumer makes of the last event during the deletion', async () => {
    const { level, log } = await filled(['a'], 1)
    await using _ = log
    const worker = log.consumer('*', 'mailer', { deadLetter: 'dead', maxAttempts: 1 })
    const delivery = (await worker[Symbol.asyncIterator]().next()).value
    let failing: Promise<void> | undefined
    level.faults.write = async (operations, write) => {
      if (operations.some(({ type, key }) => type === 'del' && text(key) === '!topics!a')) {
        const { queuedBytes } = log.status()
        failing = delivery.nack()
        await until(() => log.status().queuedBytes > queuedBytes)
      }
      await write(operations)
    }
    await log.deleteTopic('a', { lastId: delivery.event.id })
    await failing
    expect((await log.read('dead').toArray()).map((event) => event.text())).toEqual([''])
  })
})

it.each([7, 9])(
  'a description counts from its first event during a trim before %i',
  async (before) => {
    for (let ticks = 0; ticks < 400; ticks += 3) {
      const { log } = await filled(['a'], 8)
      await using _ = log
      await log.trim('a', { before: 3 })
      const trimming = log.trim('a', { before })
      for (let tick = 0; tick < ticks; tick++) await Promise.resolve()
      const { first, last, count } = await log.describe('a')
      expect(last.sequence - count + 1).toBe(first?.sequence ?? 9)
      await trimming
    }
  },
)
