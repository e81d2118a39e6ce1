import { type LogEvent, PermanentError } from '@goethe/core'
import { expect, test } from 'vitest'
import { type Run, workflows } from '../../src/index.js'
import type { OpenLog } from '../logs.js'
import { Gate, aborted, awaitPayment, day, fail, minute, paid, setUp } from '../set-up.js'

export function testOperations(open: OpenLog): void {
  test('a run of three days executes each step once, and a pause runs no finally', async () => {
    const calls: string[] = []
    async function remind(run: Run, name: string): Promise<string> {
      try {
        const first = await run.step('mail', ({ key }) => (calls.push(key), `Hello ${name}`))
        await run.sleep('rest', 3 * day)
        return first + (await run.step('mail', ({ key }) => (calls.push(key), '!')))
      } finally {
        calls.push('finally')
      }
    }
    const { flows, pass } = await (await setUp(open)).deploy({ remind })
    await flows.start('remind', 'r', 'Lotte')
    await pass(3 * day - 1)
    expect(calls).toEqual([expect.stringMatching(/^r#mail#.{12}$/u)])
    await pass(1)
    expect(await flows.result('r')).toBe('Hello Lotte!')
    expect(calls).toEqual([calls[0], calls[0]!.replace('mail', 'mail~2'), 'finally'])
  })

  test('a step is retried after growing delays, and then rejects with its last error', async () => {
    const attempts: number[] = []
    const work = ({ attempt }: { attempt: number }): never => {
      attempts.push(attempt)
      throw Object.assign(new RangeError(`no ${attempt}`), { code: 'E_MAIL' })
    }
    const { flows, pass } = await (
      await setUp(open)
    ).deploy({ mail: (run) => run.step('send', work) })
    await flows.start('mail', 'r')
    await pass(1000)
    await pass(1999)
    expect(attempts).toEqual([1, 2])
    await pass(1)
    await expect(flows.result('r')).rejects.toMatchObject({
      name: 'RangeError',
      message: 'no 3',
      code: 'E_MAIL',
    })
  })

  test('a PermanentError ends the attempts at once', async () => {
    const decline = (): never => {
      throw new PermanentError('declined')
    }
    const { flows } = await (
      await setUp(open)
    ).deploy({ pay: (run) => run.step('charge', decline) })
    await expect(flows.run('pay', 'r')).rejects.toThrow('declined')
  })

  test('append stores its events once, however often the run is replayed', async () => {
    const { deploy, typesIn } = await setUp(open)
    const { flows, pass } = await deploy({
      async note(run) {
        await run.append('note', 'notes', [{ type: 'A' }, { type: 'B' }])
        await run.append('nothing', 'notes', [])
        await run.sleep('rest', minute)
        await run.append('note', 'notes', { type: 'C' })
      },
    })
    await flows.start('note', 'r')
    await pass(minute)
    expect(await typesIn('notes')).toEqual(['A', 'B', 'C'])
  })

  test('of the runs that decide on one seat, one gets it', async () => {
    const { deploy, typesIn } = await setUp(open)
    const tags = ['seat:1']
    const isFree = { match: { tags }, initial: () => true, evolve: () => false }
    const { flows } = await deploy({
      book: (run) =>
        run.decide('hold', 'seats', isFree, (free) => (free ? { type: 'Held', tags } : [])),
    })
    const results = await Promise.all(['a', 'b', 'c', 'd'].map((id) => flows.run('book', id)))
    expect(results.flat()).toEqual([{ type: 'Held', tags }])
    expect(await typesIn('seats')).toEqual(['Held'])
  })

  test('a decision on trimmed events stops its run, which goes on with skipTrimmed', async () => {
    const { log, deploy, typesIn } = await setUp(open)
    await log.append('seats', { type: 'Held' })
    await log.trim('seats', { before: 'end' })
    const count = { skipTrimmed: false, initial: () => 0, evolve: (sum: number) => sum + 1 }
    const { flows } = await deploy({
      book: (run) => run.decide('hold', 'seats', count, () => ({ type: 'Held' })).catch(String),
    })
    await expect(flows.run('book', 'r')).rejects.toThrow('skipTrimmed')
    expect(await typesIn('seats')).toEqual([])
    count.skipTrimmed = true
    await flows.retry('r')
    expect(await flows.result('r')).toEqual([{ type: 'Held' }])
  })

  test('a retention holds the run of a decision until it is lifted, and repeats no step', async () => {
    const { log, deploy, errors, typesIn } = await setUp(open)
    const tags = ['seat:1']
    const isFree = { match: { tags }, initial: () => true, evolve: () => false }
    let charges = 0
    const { flows, pass } = await deploy({
      book: (run) =>
        Promise.all([
          run.decide('hold', 'seats', isFree, () => ({ type: 'Held', tags })),
          run.step('charge', () => ++charges),
        ]),
    })
    await log.setRetention('seats', { ageMs: 3650 * day })
    await flows.start('book', 'r')
    await pass(minute)
    const { length } = await typesIn('workflows')
    for (const ms of [30 * minute, 2 * minute]) await pass(ms)
    expect(await typesIn('workflows')).toHaveLength(length)
    expect((await flows.list({ held: true })).runs).toMatchObject([
      { state: 'running', heldBecause: expect.stringContaining("topic 'seats', whose retention") },
    ])
    expect(errors.splice(0)).toHaveLength(1)
    await log.setRetention('seats', null)
    await pass(2 * minute)
    expect(await flows.result('r')).toEqual([[{ type: 'Held', tags }], 1])
  })

  test('a count that is set later holds the waits that may have lost their event', async () => {
    const { log, deploy, errors } = await setUp(open)
    const query = { tags: ['order:17'] }
    const { flows, pass } = await deploy({
      timed: (run) => run.waitFor('paid', query, { timeoutMs: minute }),
      raced: (run) => Promise.race([run.waitFor('paid', query), run.sleep('late', minute)]),
      endless: (run) => run.waitFor('paid', query),
      later: (run, after: bigint) => run.waitFor('paid', query, { timeoutMs: minute, after }),
    })
    const { firstId } = await log.append('payments', [paid(17), paid(18)])
    await pass(0)
    await log.setRetention('payments', { count: 1 })
    await log.trim('payments', { before: 2 })
    for (const name of ['timed', 'raced', 'endless']) await flows.start(name, name)
    await flows.start('later', 'later', firstId)
    for (const ms of [minute, 2 * minute]) await pass(ms)
    expect(await flows.result('later')).toBeNull()
    expect(await flows.counts({ held: true })).toMatchObject({ running: 3 })
    expect(errors.splice(0).map(String)).toEqual(Array(3).fill(expect.stringContaining("'count'")))
    await flows.cancel('raced')
    await pass(2 * minute)
    expect(await flows.describe('raced')).toMatchObject({ state: 'cancelled' })
    await log.setRetention('payments', null)
    await pass(2 * minute)
    expect(await flows.result('timed')).toBeNull()
    expect(await flows.describe('endless')).toMatchObject({ state: 'waiting' })
    expect(await flows.counts({ held: true })).toMatchObject({ running: 0 })
  })

  test('a worker refuses to watch a topic with a count, unless it has skipTrimmed', async () => {
    const { log } = await setUp(open)
    const flows = workflows(log, {}, { watch: ['payments'] })
    await log.setRetention('payments', { count: 10 })
    await expect(flows.work()).rejects.toThrow('skipTrimmed')
    await (await flows.work({ skipTrimmed: true })).close()
    await log.setRetention('payments', { ageMs: 86_400_000 })
    await (await flows.work()).close()
  })

  test('a decision can write to other topics and start a run, and its refusal reaches the function', async () => {
    const { deploy, typesIn } = await setUp(open)
    const count = { initial: () => 0, evolve: (sum: number) => sum + 1 }
    const { flows } = await deploy({
      next: () => 'continued',
      async first(run) {
        await run.decide('take', 'seats', count, () => ({
          events: [{ type: 'Held' }],
          others: [{ topic: 'notes', events: [{ type: 'Noted' }] }],
          schedule: [flows.starting('next', 'second')],
        }))
        return run.decide('more', 'seats', count, (sum) => fail(`${sum} is enough`)).catch(String)
      },
    })
    expect(await flows.run('first', 'r')).toBe('Error: 1 is enough')
    expect(await flows.result('second')).toBe('continued')
    expect([await typesIn('seats'), await typesIn('notes')]).toEqual([['Held'], ['Noted']])
  })

  test('a wait gets an event that came before it, and one that comes later', async () => {
    const { log, deploy } = await setUp(open)
    await log.append('payments', paid(1, 'early'))
    const { flows, worker } = await deploy({ awaitPayment })
    expect(await flows.run('awaitPayment', 'a', 1)).toBe('early')
    await flows.start('awaitPayment', 'b', 2)
    await worker.idle()
    await log.append('payments', [
      { type: 'Declined', tags: ['order:2'] },
      paid(3),
      paid(2, 'late'),
    ])
    expect(await flows.result('b')).toBe('late')
  })

  test('a wait takes the first of several kinds of events, and the next one with after', async () => {
    const { log, deploy } = await setUp(open)
    const match = [{ types: ['Paid'], tags: ['order:1'] }, { tags: ['customer:4'] }]
    let first: LogEvent | undefined
    const { flows, worker } = await deploy({
      async both(run) {
        first = await run.waitFor('event', match)
        return (await run.waitFor('event', match, { after: first.id })).type
      },
    })
    await flows.start('both', 'r')
    await worker.idle()
    const payload = Uint8Array.of(255, 0)
    await log.append('payments', {
      type: 'Left',
      tags: ['customer:4'],
      payload,
      metadata: { by: 'mail' },
    })
    await worker.idle()
    await log.append('payments', paid(1))
    expect(await flows.result('r')).toBe('Paid')
    expect(first!.toJSON()).toEqual((await log.seek('payments', 'start'))!.toJSON())
  })

  test("the log's order decides between an event and its timeout, however late the worker is", async () => {
    const { log, clock, deploy } = await setUp(open)
    const isPaid = async (run: Run, order: number): Promise<boolean> =>
      (await run.waitFor('paid', { tags: [`order:${order}`] }, { timeoutMs: minute })) !== null
    const { flows, worker } = await deploy({ isPaid })
    for (const order of [1, 2, 3]) await flows.start('isPaid', `r${order}`, order)
    await worker.idle()
    await worker.close()
    await log.append('payments', paid(1))
    clock.advance(minute)
    for (const { position, type } of await log.scheduled('workflows')) {
      if (type === 'Woken') await log.runScheduled('workflows', position)
    }
    await log.append('payments', paid(2))
    await deploy({ isPaid })
    expect(await Promise.all(['r1', 'r2', 'r3'].map((id) => flows.result(id)))).toEqual([
      true,
      false,
      false,
    ])
  })

  test('a race between an event and a sleep has the same winner in each replay', async () => {
    const { log, deploy } = await setUp(open)
    const winners: string[] = []
    const { flows, pass } = await deploy({
      async race(run) {
        const winner = await Promise.race([
          awaitPayment(run, 1).then(() => 'event'),
          run.sleep('limit', minute).then(() => 'sleep'),
        ])
        winners.push(winner)
        await run.sleep('rest', day)
        return winner
      },
    })
    await flows.start('race', 'r')
    await pass(minute)
    await log.append('payments', paid(1))
    await pass(day)
    expect(await flows.result('r')).toBe('sleep')
    expect(winners).toEqual(['sleep', 'sleep', 'sleep'])
  })

  test('the steps of Promise.all run at the same time, and the loser of a race is aborted', async () => {
    const [one, two, slow] = [new Gate(), new Gate(), new Gate()]
    const { flows } = await (
      await setUp(open)
    ).deploy({
      both: (run) =>
        Promise.race([
          Promise.all([run.step('one', one.work), run.step('two', two.work)]),
          run.step('slow', slow.work),
        ]),
    })
    const result = flows.run('both', 'r')
    await Promise.all([one.entered, two.entered])
    two.open('2')
    one.open('1')
    expect(await result).toEqual(['1', '2'])
    await aborted(await slow.entered)
  })

  test('a parent gets the results and the errors of its children', async () => {
    async function square(run: Run, value: number): Promise<number> {
      await run.sleep('think', minute)
      return value < 0 ? fail('negative') : value * value
    }
    const { flows, pass } = await (
      await setUp(open)
    ).deploy({
      square,
      squares: (run, values: number[]) =>
        Promise.all(values.map((value) => run.child('square', square, value).catch(String))),
    })
    await flows.start('squares', 'r', [2, -1, 3])
    await pass(minute)
    expect(await flows.result('r')).toEqual([4, 'Error: negative', 9])
    expect(await flows.describe('r/square~2')).toMatchObject({ state: 'failed', parent: 'r' })
  })

  test('a waiting run needs no slot of a worker', async () => {
    const { flows, worker } = await (
      await setUp(open)
    ).deploy({ awaitPayment, quick: () => 'done' }, {}, { concurrency: 1 })
    for (const order of [1, 2, 3]) await flows.start('awaitPayment', `r${order}`, order)
    await worker.idle()
    expect(await flows.run('quick', 'q')).toBe('done')
  })
}
