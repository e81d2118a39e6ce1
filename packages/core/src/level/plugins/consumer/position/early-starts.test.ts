/** Jobs that begin before their attempts are stored, in a process that crashes. */
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { type ConsumerOptions, EventLog } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'
import { nextTurn } from '../../../../contract/support/next-turn.js'
import { earlyStartsMsMax } from '../../../../contract/limits.js'

type Database = MemoryLevel<Uint8Array, Uint8Array>

// As in a directory, a commit first waits for a turn.
const newDatabase = (): Database =>
  Object.assign(
    new MemoryLevel<Uint8Array, Uint8Array>({ keyEncoding: 'view', valueEncoding: 'view' }),
    { nextTurn },
  )

/** Returns a copy of what a crash at this moment would leave. */
async function crashed(database: Database): Promise<Database> {
  const copy = newDatabase()
  for await (const [key, value] of database.iterator()) await copy.put(key, value)
  return copy
}

interface Lives {
  jobMs?: number
  closesAt?: number
  concurrency?: number
  more?: ConsumerOptions
}

/** Job 10 of 20 crashes each process. Returns the attempts that each job has seen, and the dead letters. */
async function livesOf(
  maxAttempts: number,
  { jobMs = 0, closesAt = 0, concurrency, more }: Lives = {},
) {
  const clock = manualClock()
  const attempts = Array.from({ length: 21 }, (): number[] => [])
  let database = newDatabase()
  for (let life = 0; ; life++) {
    await using log = await EventLog.open(database, { clock })
    if (life === 0) await log.append('jobs', Array<string>(20).fill('job'))
    let left: Promise<Database> | undefined
    const options = { maxAttempts, deadLetter: 'dead', retryDelayMs: 0, ...more }
    if (life === 0 && closesAt > 0) {
      const early = log.consumer('jobs', 'worker', options)
      await early.run(({ sequence }) => void (sequence === closesAt && early.close()))
    }
    const worker = log.consumer('jobs', 'worker', options)
    const running = worker.run(
      ({ sequence }, { attempt }) => {
        if (left !== undefined) return
        attempts[sequence]!.push(attempt)
        if (sequence === 10) left = crashed(database)
        clock.advance(jobMs)
      },
      { concurrency },
    )
    await worker.idle()
    await Promise.all([worker.close(), running])
    if (left === undefined) return { attempts, dead: (await log.read('dead').toArray()).length }
    database = await left
  }
}

it('a crash repeats a first attempt once, and takes no attempt from others', async () => {
  const { attempts, dead } = await livesOf(3)
  expect([attempts[10], dead]).toEqual([[1, 1, 2, 3], 1])
  expect(attempts.slice(11)).toEqual(Array<number[]>(10).fill([1]))
})

it('an only attempt counts exactly', async () => {
  const { attempts, dead } = await livesOf(1)
  expect([attempts.slice(1), dead]).toEqual([Array<number[]>(20).fill([1]), 1])
})

it('the attempts of a slow worker count exactly, and a crash repeats no finished job', async () => {
  const { attempts } = await livesOf(2, { jobMs: earlyStartsMsMax })
  expect(attempts.slice(9, 12)).toEqual([[1], [1, 2], [1]])
})

it('a worker that closes leaves no job in doubt', async () => {
  const { attempts } = await livesOf(2, { closesAt: 3 })
  expect(attempts[10]).toEqual([1, 1, 2])
})

it('a crash takes the only attempt of no job that waits for its start under a limit', async () => {
  const more = { limit: { name: 'mail', concurrency: 4 } }
  const { attempts } = await livesOf(1, { concurrency: 4, more })
  expect(attempts.slice(1)).toEqual(Array<number[]>(20).fill([1]))
})

it.each([3, Infinity])(
  'from its second crash on, a job with %d attempts waits',
  async (maxAttempts) => {
    const clock = manualClock()
    let database = newDatabase()
    const lives: string[] = []
    for (let life = 0; life < 5; life++) {
      await using log = await EventLog.open(database, { clock })
      if (life === 0) await log.append('jobs', ['bad', 'good'])
      if (life === 4) clock.advance(1000)
      if (life === 4) await log.append('jobs', 'later')
      let left: Promise<Database> | undefined
      const seen: string[] = []
      const worker = log.consumer('jobs', 'worker', { maxAttempts })
      const running = worker.run((event, { attempt }) => {
        if (left === undefined) seen.push(`${event.text()} ${attempt}`)
        if (event.text() === 'bad') left ??= crashed(database)
      })
      await worker.idle()
      await Promise.all([worker.close(), running])
      database = await (left ?? crashed(database))
      lives.push(seen.at(-1) ?? 'nothing')
    }
    expect(lives).toEqual(['bad 1', 'bad 2', 'good 1', 'nothing', 'bad 3'])
  },
)

it('jobs that wait after a crash run their last attempts alone, also after a restart', async () => {
  const clock = manualClock()
  let database = newDatabase()
  const options = { maxAttempts: 3, lastAttemptAlone: true }
  for (let life = 0; life < 3; life++) {
    await using log = await EventLog.open(database, { clock })
    if (life === 0) await log.append('jobs', ['one', 'two'])
    const worker = log.consumer('jobs', 'worker', options)
    const deliveries = worker[Symbol.asyncIterator]()
    const asked = deliveries.next().then(() => deliveries.next())
    await (life < 2 ? asked.then(() => log.append('others', 'write')) : worker.idle())
    database = await crashed(database)
    await worker.close()
  }
  clock.advance(1000)
  await using log = await EventLog.open(database, { clock })
  const worker = log.consumer('jobs', 'worker', options)
  const steps: string[] = []
  const handle = async (): Promise<void> => {
    steps.push('begin')
    await log.append('others', 'write').then(() => log.append('others', 'write'))
    steps.push('end')
  }
  const running = worker.run(handle, { concurrency: 2 })
  await worker.idle()
  await Promise.all([worker.close(), running])
  expect(steps).toEqual(['begin', 'end', 'begin', 'end'])
})
