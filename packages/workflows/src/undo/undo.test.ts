import { beforeEach, expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import {
  type Bench,
  type Deployed,
  Gate,
  aborted,
  day,
  fail,
  minute,
  setUp,
  warningsWith,
} from '../../tests-support/set-up.js'
import { Till } from '../../tests-support/till.js'
import type { Definitions, Run, UndoInput, Workflow, Workflows } from '../index.js'
import { idBytesMax, nameBytesMax, valueBytesMax } from '../limits.js'

let till: Till
let bench: Bench
let deployed: Deployed | undefined
let flows: Workflows

beforeEach(async () => {
  till = new Till()
  deployed = undefined
  bench = await setUp(inMemory)
})

const rest = (run: Run): Promise<void> => run.sleep('rest', day)
const pause = (run: Run): Promise<void> => run.sleep('pause', 1)
const bug = (): never => fail('A bug')
const book = (run: Run): Promise<string> =>
  till.pay(run, 'hotel').then((key) => rest(run).then(() => key))
const payBoth = (run: Run): Promise<unknown> => till.pay(run, 'a').then(() => till.pay(run, 'b'))
const asChild = (run: Run, workflow = 'book'): Promise<unknown> =>
  run.child('c', workflow, undefined, { undo: till.refundResult })
const withoutCancellation = (run: Run): Promise<string> =>
  till.pay(run, 'hotel').then((key) => rest(run).then(bug, () => key))

async function release(job: Workflow, others: Definitions = {}): Promise<void> {
  await deployed?.stopAtOnce()
  deployed = await bench.deploy(
    { job, book, ...till.undos, ...others },
    { strict: true, keepMs: Infinity },
  )
  flows = deployed.flows
}

async function start(...code: Parameters<typeof release>): Promise<void> {
  await release(...code)
  await flows.start('job', 'r', undefined, { tags: ['customer:4'] })
}

async function summary(ms = 1): Promise<string> {
  await deployed!.pass(ms)
  const { state, error } = await flows.describe('r')
  return [...till.moves, error?.name === 'Stopped' ? 'stopped' : state].join(' ')
}

async function cancel(force = false): Promise<string> {
  await summary()
  await flows.cancel('r', { force })
  return summary()
}

async function retry(force = false): Promise<string> {
  await flows.retry('r', { force })
  return summary()
}

const undoStates = async (): Promise<unknown> =>
  (await flows.describe('r')).undos?.map(({ state }) => state)

test.each<[string, string, Workflow]>([
  ['returns', '+a +b completed', payBoth],
  ['throws', '+a +b -b -a failed', (run) => payBoth(run).then(bug)],
  ['gets no answer', '+a -a failed', (run) => till.payInVain(run, 'a')],
  [
    'falls back',
    '+a +b -a completed',
    (run) => till.payInVain(run, 'a').catch(() => till.pay(run, 'b')),
  ],
  [
    'throws between two attempts',
    '+a -a failed',
    (run) => Promise.all([till.payInVain(run, 'a', 3), pause(run).then(bug)]),
  ],
  [
    'throws before the step begins',
    'failed',
    (run) => Promise.all([till.pay(run, 'a'), Promise.resolve(bug())]),
  ],
  [
    'leaves a child behind',
    '+hotel -hotel completed',
    (run) => Promise.race([asChild(run), pause(run)]),
  ],
  [
    'continues',
    '+a +b -b failed',
    async (run, isLater) => {
      if (isLater) bug()
      await till.pay(run, 'a')
      await till.payInVain(run, 'b').catch(String)
      return run.continueWith(true)
    },
  ],
])('a function that %s leads to %s', async (_, expected, job) => {
  await start(job)
  expect(await summary()).toBe(expected)
  expect(await bench.log.scheduled('workflows')).toEqual([])
})

test('a cancelled run undoes a child that completes all the same', async () => {
  await start((run) => till.pay(run, 'a').then(() => asChild(run, 'part')), {
    part: withoutCancellation,
  })
  expect(await cancel()).toBe('+a +hotel -hotel -a cancelled')
})

test('a sweep keeps the result of a cancelled child for its undo', async () => {
  await start(
    (run) =>
      asChild(run, 'part').catch(() =>
        run.step('tell', bug, { shielded: true, maxAttempts: 2, retryDelayMs: day }),
      ),
    { part: withoutCancellation },
  )
  await cancel()
  await flows.sweep({ keepMs: 0 })
  expect(await summary(day)).toBe('+hotel -hotel failed')
})

test('a step that a cancellation keeps from beginning owes nothing', async () => {
  const gate = new Gate()
  await start((run) => run.step('look', gate.work).then(() => till.pay(run, 'a')))
  await gate.entered
  await flows.cancel('r')
  gate.open('seen')
  expect(await summary()).toBe('cancelled')
})

test('a run aborts a step, and waits for the result that its undo needs', async () => {
  await start((run) =>
    Promise.all([
      run.step('a', (step) => aborted(step).then(() => till.charge('a', step)), {
        undo: till.refundResult,
      }),
      run.step('check', bug, { maxAttempts: 1 }),
    ]),
  )
  expect(await summary()).toBe('+a -a failed')
})

test('an interrupted first step is undone, even after a sweep and without its code', async () => {
  const gate = new Gate()
  await start((run) => run.step('a', (step) => gate.work(step), { undo: till.refund }))
  till.charge('a', await gate.entered)
  await deployed!.stopAtOnce()
  await flows.sweep({ keepMs: 0 })
  await release(bug)
  await summary(day)
  expect(bench.errors.splice(0).map(String)).toEqual([expect.stringContaining('is suspended')])
  expect(await cancel()).toBe('+a -a cancelled')
})

test('a release can give an undo to a finished step, which keeps its place in the order', async () => {
  await start((run) => till.payWithoutUndo(run, 'a').then(() => book(run)))
  await summary()
  await release((run) => till.pay(run, 'a').then(() => book(run)))
  expect(await cancel()).toBe('+a +hotel -hotel -a cancelled')
})

test('that holds if the next replay ends the function at once', async () => {
  await start((run) => till.payWithoutUndo(run, 'a').then(bug))
  await summary()
  await release((run) => till.pay(run, 'a').then(bug))
  expect(await retry()).toBe('+a -a failed')
})

test('nobody calls the function again once its undos have begun', async () => {
  till.refused.add('a')
  await start((run) => till.pay(run, 'a').then(bug))
  expect(await summary()).toBe('+a stopped')
  await release(payBoth)
  expect(await retry()).toBe('+a stopped')
  expect(await flows.counts({ state: 'failed' })).toMatchObject({ failed: 2 })
  expect(await flows.start('job', 'r', undefined, { reuse: 'ended' })).toBe(false)
  expect(bench.errors.splice(0).map(String)).toEqual([expect.stringContaining('is stopped')])
  till.refused.clear()
  expect(await retry()).toBe('+a -a failed')
  expect(await flows.describe('r')).toMatchObject({ isUndone: true, error: { message: 'A bug' } })
})

test('force skips only one undo', async () => {
  till.refused.add('a').add('b')
  await start((run) => payBoth(run).then(bug))
  await summary()
  expect(await retry(true)).toBe('+a +b stopped')
  till.refused.clear()
  expect(await retry()).toBe('+a +b -a failed')
  expect(await undoStates()).toEqual(['skipped', 'undone'])
})

test('an undo that was retried by its own id does not run again', async () => {
  till.refused.add('a')
  await start((run) => till.payInVain(run, 'a'))
  await summary()
  till.refused.clear()
  await flows.retry('r/a~undo')
  await summary()
  await flows.sweep({ keepMs: 0 })
  expect(await retry()).toBe('+a -a failed')
})

test('a cancellation does not reach an undo, and a retry continues one that was cancelled with force', async () => {
  const slow: Workflow = (run, undone) => rest(run).then(() => till.refund(run, undone))
  await start((run) => run.step('a', (step) => till.charge('a', step), { undo: slow }).then(bug), {
    slow,
  })
  expect(await cancel()).toBe('+a waiting')
  expect((await flows.list({ state: 'waiting' })).runs).toHaveLength(2)
  expect([await flows.cancel('r/a~undo'), await summary()]).toEqual([false, '+a waiting'])
  await flows.cancel('r/a~undo', { force: true })
  expect(await summary()).toBe('+a stopped')
  await retry()
  expect(await summary(day)).toBe('+a -a failed')
})

test('the retry of a parent continues the undos of its child, before its own', async () => {
  till.refused.add('hotel')
  await start((run) => till.pay(run, 'a').then(() => asChild(run)))
  expect(await cancel()).toBe('+a +hotel stopped')
  await expect(retry(true)).rejects.toThrow("its child 'r/c'")
  till.refused.clear()
  expect(await retry()).toBe('+a +hotel -hotel -a cancelled')
})

test('force on a parent skips no undo of its child', async () => {
  till.refused.add('a')
  await start((run) => run.child('c', 'part'), { part: (run) => till.payInVain(run, 'a') })
  expect(await summary()).toBe('+a stopped')
  till.refused.clear()
  expect(await retry(true)).toBe('+a -a failed')
})

test('the retry of a parent never runs an undone child again, even after a sweep', async () => {
  let calls = 0
  const part: Workflow = (run) =>
    till.pay(run, 'a').then(() => run.step('ship', () => calls++ || bug(), { maxAttempts: 1 }))
  await start((run) => run.child('c', part).finally((): unknown => rest(run)), { part })
  await summary(day)
  expect(await retry()).toBe('+a -a failed')
  await flows.sweep({ keepMs: minute })
  expect([await retry(), calls]).toEqual(['+a -a failed', 1])
})

test('an undone run and its parent stay while a run above can be retried, so its keys are not used again', async () => {
  let calls = 0
  const part: Workflow = (run) =>
    till.pay(run, 'a').then(() => run.step('ship', () => calls++ || bug(), { maxAttempts: 1 }))
  const order: Workflow = (run) => run.child('p', part)
  await start((run) => run.child('c', order).finally((): unknown => rest(run)), { order, part })
  for (const _ of [1, 2]) {
    await summary(day / 2)
    await flows.sweep({ keepMs: minute })
  }
  expect(await retry()).toBe('+a -a failed')
  await summary(day)
  await flows.sweep({ keepMs: 0 })
  expect((await flows.list()).runs).toEqual([])
})

test('a sweep keeps a failed undo, so a late retry repeats none of its appends', async () => {
  till.refused.add('a')
  const undo: Workflow = (run, undone) =>
    run.append('release', 'seats', { type: 'Released' }).then(() => till.refund(run, undone))
  await start((run) => run.step('a', (step) => till.charge('a', step), { undo }).then(bug), {
    undo,
  })
  await summary()
  await flows.sweep({ keepMs: 0 })
  till.refused.clear()
  expect([await retry(), await bench.typesIn('seats')]).toEqual(['+a -a failed', ['Released']])
})

test.each(['itself', 'a child'])(
  'an undo with own undos in %s stops at an error, and a retry continues it',
  async (where) => {
    let isDown = true
    const part: Workflow = (run) =>
      till.pay(run, 'back').then(() => run.step('send', () => isDown && bug(), { maxAttempts: 1 }))
    const undo: Workflow = (run) =>
      where === 'itself' ? part(run, undefined) : run.child('c', part)
    await start((run) => run.step('a', () => 1, { undo }).then(bug), { undo, part })
    expect(await summary()).toBe('+back stopped')
    isDown = false
    expect(await retry()).toBe('+back failed')
  },
)

test.each(['returned', 'continued'])(
  'a child that has undone a step and %s keeps its result through a sweep',
  async (end) => {
    let calls = 0
    const part: Workflow = (run, isLater) =>
      !isLater &&
      run
        .step('a', (step) => till.charge('a', step) && (calls++ || bug()), {
          maxAttempts: 1,
          undo: till.refund,
        })
        .catch(() => end === 'continued' && run.continueWith(true))
    const order: Workflow = async (run) => (await run.child('p', part)) || bug()
    await start((run) => run.child('c', order).finally((): unknown => rest(run)), { order, part })
    await summary(day)
    await flows.sweep({ keepMs: minute })
    expect([await retry(), calls]).toEqual(['+a -a failed', 1])
  },
)

test('the loser of a race is undone, even if a cancellation lets it finish after the return', async () => {
  const late = (run: Run): Promise<string> =>
    run.step('a', (step) => (step.attempt === 1 ? bug() : till.charge('a', step)), {
      shielded: true,
      undo: till.refund,
    })
  await start((run) =>
    rest(run).catch(() => Promise.race([late(run), run.append('note', 'notes', 'late')])),
  )
  await cancel()
  expect(await summary(minute)).toBe('+a -a completed')
})

test('a helper among the workflows is no misplaced undo', async () => {
  const one = (): number => 1
  await start(
    (run) =>
      Promise.all([
        run.step('a', one, { retryDelayMs: one }),
        run.decide('b', 'seats', { initial: one, evolve: one }, () => []),
      ]),
    { one },
  )
  expect(await summary()).toBe('completed')
})

test('an error ends a loop of appends in another branch', async () => {
  async function holdAll(run: Run): Promise<void> {
    for (let seat = 0; seat < 20; seat++) await run.append(`hold-${seat}`, 'seats', 'held')
    await run.append('book', 'seats', { type: 'Booked' })
  }
  await start((run) => Promise.all([till.payInVain(run, 'a'), holdAll(run)]))
  expect(await summary()).toBe('+a -a failed')
  expect(await bench.typesIn('seats')).not.toContain('Booked')
})

test('the erasure of a child that has stopped among its undos leaves the debts of its parent', async () => {
  till.refused.add('b')
  const part: Workflow = (run) =>
    run.append('note', 'people', { tags: ['guest:7'] }).then(() => till.payInVain(run, 'b'))
  await start((run) => till.pay(run, 'a').then(() => run.child('c', part)), { part })
  await summary()
  await flows.erase('guest:7')
  expect(await cancel()).toBe('+a +b -a cancelled')
})

test('the cancellation of a stopped run also undoes its stopped child', async () => {
  const part: Workflow = (run) => till.pay(run, 'b').then(() => till.pay(run, 'b'))
  await start((run) => till.pay(run, 'a').then(() => run.child('c', part)), { part })
  expect(await cancel()).toBe('+a +b -b -a cancelled')
})

test.each([
  ['returns', (): string => 'Frauenplan 1'],
  ['throws', (): never => fail('Frauenplan 1')],
])(
  'the erasure of an undo that %s personal data leaves the other debts of its run',
  async (_, end) => {
    till.refused.add('a')
    const undo: Workflow = (run) => run.append('note', 'people', { tags: ['guest:7'] }).then(end)
    await start(
      (run) =>
        till
          .pay(run, 'a')
          .then(() => run.step('b', () => 1, { undo }))
          .then(bug),
      { undo },
    )
    await summary()
    expect([await flows.erase('guest:7'), await summary()]).toEqual([1, '+a stopped'])
    const events = await bench.log.read('workflows').toArray()
    expect(events.filter((event) => event.text().includes('Frauenplan'))).toEqual([])
  },
)

test('a release with an unregistered undo stops its runs, and a rollback continues them', async () => {
  const jobWith =
    (options: object): Workflow =>
    (run) =>
      till
        .pay(run, 'a')
        .then(() => run.step('ship', () => 1, options))
        .then(() => rest(run))
  await start(jobWith({}))
  await summary()
  await release(jobWith({ undo: bug }))
  expect(await summary(day)).toBe('+a stopped')
  await release(jobWith({}))
  expect(await retry()).toBe('+a completed')
})

test.each([
  [false, '+a -a cancelled', 'undone'],
  [true, '+a cancelled', 'skipped'],
])(
  'a stopped run keeps its debts until a cancellation with force: %s',
  async (force, expected, state) => {
    await start((run) => till.pay(run, 'a').then(() => till.pay(run, 'a')))
    expect(await summary()).toBe('+a stopped')
    await flows.sweep({ keepMs: 0 })
    expect([await cancel(force), await undoStates()]).toEqual([expected, [state]])
    expect(await flows.counts()).toMatchObject({ failed: 0, cancelled: 1 })
    await flows.sweep({ keepMs: 0 })
    expect((await flows.list()).runs).toEqual([])
  },
)

test('the steps of an undo outlast an outage of a day', async () => {
  const endsAt = bench.clock.now() + BigInt(day) * 1_000_000n
  const patient: Workflow = (run) =>
    run.step('refund', () => bench.clock.now() >= endsAt || fail('Down'))
  await start((run) => run.step('a', bug, { maxAttempts: 1, undo: patient }), { patient })
  for (let attempt = 0; attempt < 35; attempt++)
    await deployed!.pass(Math.min(1000 * 2 ** attempt, 60 * minute))
  expect(await undoStates()).toEqual(['undone'])
})

async function passMinutes(count: number): Promise<void> {
  for (let passed = 0; passed < count; passed++) await deployed!.pass(minute)
}

test('a failing undo causes one warning after 15 minutes, even across a release and a sweep', async () => {
  const warnings = warningsWith('GOETHE_UNDO_FAILING')
  const stubborn: Workflow = (run) =>
    run.step('call', bug, { maxAttempts: 30, retryDelayMs: () => minute })
  const job: Workflow = (run) => run.step('a', () => 1, { undo: stubborn }).then(bug)
  await start(job, { stubborn })
  await flows.start('stubborn', 'no-undo')
  await passMinutes(14)
  expect(warnings).toEqual([])
  await flows.sweep({ keepMs: 0 })
  await release(job, { stubborn })
  await passMinutes(5)
  expect(warnings).toEqual([
    expect.stringContaining("'r/a~undo' has failed 16 times in 15 minutes"),
  ])
})

test('the 15 minutes begin again when an operator retries the run', async () => {
  const warnings = warningsWith('GOETHE_UNDO_FAILING')
  const brief: Workflow = (run) => run.step('call', bug, { maxAttempts: 3 })
  await start((run) => run.step('a', () => 1, { undo: brief }).then(bug), { brief })
  await passMinutes(3)
  expect([await summary(day), await retry()]).toEqual(['stopped', 'waiting'])
  await passMinutes(3)
  expect(warnings).toEqual([])
})

test('a large outage causes at most 100 warnings, and does not hide that of a later day', async () => {
  const warnings = warningsWith('GOETHE_UNDO_FAILING')
  const refused: Workflow = (run, { input: length }) =>
    Promise.all(
      Array.from({ length }, (_, at) =>
        run.step(`refund-${at}`, bug, { retryDelayMs: length * minute }),
      ),
    )
  await release((run, count) => run.step('a', () => 1, { undo: [refused, count] }).then(bug), {
    refused,
  })
  await flows.start('job', 'large', 101)
  await deployed!.pass(2 * day)
  await flows.start('job', 'late', 1)
  await deployed!.pass(15 * minute)
  expect(warnings.slice(100)).toEqual([expect.stringContaining("'late/a~undo'")])
})

test.each<[object, Workflow]>([
  [{ reason: 'failed', error: expect.objectContaining({ message: 'A bug' }) }, bug],
  [{ reason: 'cancelled' }, rest],
  [{ reason: 'returned' }, () => 'invoiced'],
  [{ reason: 'returned' }, (run) => run.continueWith(undefined)],
])('describe tells why a run is undoing its work: %j', async (cause, end) => {
  await start(
    (run) => run.step('a', bug, { maxAttempts: 1, undo: rest }).catch(() => end(run, undefined)),
    { rest },
  )
  expect(await cancel()).toBe('waiting')
  expect((await flows.describe('r')).undoCause).toEqual(cause)
  await summary(day)
  expect(await flows.describe('r')).not.toHaveProperty('undoCause')
})

test('a method named undo stops its run, and the error names a way out', async () => {
  class Drawing {
    initial(): number {
      return 0
    }
    evolve(count: number): number {
      return count + 1
    }
  }
  class Editor extends Drawing {
    undo(): void {}
  }
  const edit =
    (model: Drawing): Workflow =>
    (run) =>
      run.decide('edit', 'drawings', model, () => ({ type: 'Removed' }))
  await start(edit(new Editor()))
  await expect(flows.result('r')).rejects.toThrow('rename that method')
  await release(edit(new Drawing()))
  expect([await retry(), await bench.typesIn('drawings')]).toEqual(['completed', ['Removed']])
})

test('erase finds an undo by a subject of its run, even if only the undo is left', async () => {
  await start(
    async (run) => {
      await run.append('note', 'people', { tags: ['guest:7'] })
      await run.step('a', () => 1, { undo: ['insist', 'Frauenplan 1'] }).then(bug)
    },
    { insist: (run) => run.step('refund', bug, { shielded: true }) },
  )
  await cancel(true)
  await flows.sweep({ keepMs: 0 })
  expect((await flows.list()).runs.map(({ id }) => id)).toEqual(['r/a~undo'])
  expect(await flows.erase('guest:7')).toBe(1)
  const events = await bench.log.read('workflows').toArray()
  expect(events.filter((event) => event.text().includes('Frauenplan'))).toEqual([])
})

test('check() reports code without the workflow of an undo, whose workers leave it to others', async () => {
  const old: Workflow = (run, undone) => till.refund(run, undone)
  await start(
    (run) => run.step('a', (step) => till.charge('a', step), { undo: old }).then(() => rest(run)),
    { old },
  )
  await summary()
  const job: Workflow = (run) => run.step('a', () => 1).then(() => rest(run))
  await release(job)
  expect((await flows.check().next()).value).toMatchObject({
    id: 'r',
    stop: expect.stringContaining("'old', so its workers could not undo 'a'"),
  })
  expect(await cancel()).toBe('+a waiting')
  expect(bench.errors.splice(0).map(String)).toEqual([expect.stringContaining("workflow 'old'")])
  await release(job, { old })
  expect(await summary(minute)).toBe('+a -a cancelled')
})

test('erase ends a run that owes an undo, and removes the input of that undo', async () => {
  till.refused.add('nothing')
  await start((run) => run.step('a', () => 1, { undo: [till.refund, 'Frauenplan 1'] }).then(bug))
  expect(await summary()).toBe('stopped')
  expect(await flows.erase('customer:4')).toBe(2)
  expect(await summary()).toBe('cancelled')
  const events = await bench.log.read('workflows').toArray()
  expect(events.filter((event) => event.text().includes('Frauenplan'))).toEqual([])
})

test('an undo gets the largest values, under the longest id and name', async () => {
  const value = { at: new Date(0), text: 'x'.repeat(valueBytesMax - 100) }
  const got: UndoInput[] = []
  const keep: Workflow = (run, undone) => run.step('keep', () => got.push(undone))
  await release(
    (run) => run.step('n'.repeat(nameBytesMax), () => value, { undo: [keep, value] }).then(bug),
    { keep },
  )
  await expect(flows.run('job', 'i'.repeat(idBytesMax))).rejects.toThrow('A bug')
  expect(got).toMatchObject([{ input: value, result: value }])
})

test('a run stops before its steps if their undos do not fit into it', async () => {
  const undo = [till.refund, 'x'.repeat(valueBytesMax - 2)] as const
  const payOne = (run: Run, name: string): Promise<string> =>
    run.step(name, (step) => till.charge(name, step), { undo })
  await start((run) => Promise.all(Array.from({ length: 17 }, (_, at) => payOne(run, `a${at}`))))
  expect(await summary()).toBe('stopped')
})

test.each<[string, () => unknown]>([
  ['passed to workflows()', () => ({ undo: () => undefined })],
  ['passed to workflows()', () => ({ undo: null })],
  ['only one input', () => ({ undo: [till.refund, 1, 2] })],
  ['is a promise', () => ({ undo: [till.refund, Promise.resolve()] })],
  ['wrong undo', () => ({ undos: [till.refund, 1] })],
  ['wrong undo', () => [till.refund, 1]],
])('a wrong undo is refused before any effect: %s', async (message, optionsOf) => {
  const options = optionsOf() as object
  const jobs: Workflow[] = [
    (run) => run.step('a', (step) => till.charge('a', step), options),
    (run) => run.child('b', book, undefined, options),
    (run) => run.append('c', 'seats', 'held', options),
    (run) =>
      run.decide('d', 'seats', { initial: () => 0, evolve: () => 0, ...options }, () => ({
        type: 'Held',
      })),
  ]
  for (const [index, job] of jobs.entries()) {
    await release(job)
    await expect(flows.run('job', `r${index}`)).rejects.toThrow(message)
  }
  expect([till.moves, await bench.typesIn('seats')]).toEqual([[], []])
})

/** A program in JavaScript can pass any arguments. */
type LooseRun = Record<
  Exclude<keyof Run, 'id' | 'version' | 'isReplaying' | 'patched'>,
  (...values: unknown[]) => unknown
>

test.each<[string, (run: LooseRun, undo: unknown) => unknown]>([
  ['Its input has the undo', (run, undo) => run.child('a', book, { undo })],
  ['Its input has the undo', (run, undo) => run.child('a', book, { undo: [undo, 1] })],
  ["Unknown option 'undos'", (run) => run.child('a', book, undefined, { undos: 'refund' })],
  ["Unknown option 'onUndo'", (run) => run.append('a', 'seats', 'held', { onUndo: 'refund' })],
  ['must be an object', (run) => run.append('a', 'seats', 'held', 'refund')],
  ['Only the options', (run, undo) => run.step('a', bug, {}, { undo })],
  ['Only the options', (run, undo) => run.append('a', 'seats', 'held', {}, undo)],
  ['Only the options', (run, undo) => run.decide('a', 'seats', {}, () => 'held', { undo })],
  ['Only the options', (run, undo) => run.child('a', book, undefined, undefined, [undo, 1])],
  ['Only the options', (run) => run.sleep('a', 0, { undo: 'refund' })],
  ['Only the options', (run, undo) => run.waitFor('a', { tags: ['order:1'] }, {}, { undo })],
  ['Only the options', (run, undo) => run.continueWith(undefined, { undo })],
])(
  'an undo that would be ignored stops the run before any effect: %s (%#)',
  async (message, call) => {
    await start((run) => call(run as unknown as LooseRun, till.refund))
    expect([await summary(), await bench.typesIn('seats')]).toEqual(['stopped', []])
    await expect(flows.result('r')).rejects.toThrow(message)
  },
)

test("the input of a child may have data with the name 'undo', or repeat the undo of its options", async () => {
  const echo: Workflow = (_run, input) => input
  const both = { seat: 7, undo: till.refund }
  const options = { undo: till.refund }
  await start(
    (run) =>
      Promise.all([run.child('a', echo, { undo: 'refund' }), run.child('b', echo, both, options)]),
    { echo },
  )
  expect(await flows.result('r')).toEqual([{ undo: 'refund' }, { seat: 7 }])
})

test('undos are stored as notes', async () => {
  till.refused.add('nothing')
  await start((run) => run.step('a', () => 1, { undo: [till.refund, 7] }).then(bug))
  await summary()
  const eventsOf = (id: string): Promise<unknown> =>
    bench.log.read('workflows', { match: { tags: [`run:${id}`] } }).toArray()
  expect(await eventsOf('r')).toMatchObject([
    { type: 'Started', data: { format: 4, baseFormat: 3 } },
    {
      type: 'Done',
      data: {
        name: 'a#owed',
        kind: 'step',
        owes: { name: 'a', workflow: 'refund', version: 1 },
        value: 7,
      },
    },
    { type: 'Done', data: { name: 'a', value: 1 } },
    {
      type: 'Done',
      data: {
        name: '#undoing',
        undoes: { names: ['a'], end: 'Failed' },
        error: { message: 'A bug' },
      },
    },
    { type: 'Waiting', data: { name: 'a#undo', kind: 'child', child: 'r/a~undo' } },
    { type: 'Woken', data: { name: 'a#undo' } },
    {
      type: 'Failed',
      data: { isOwing: true, error: { reason: 'unfinishedUndo', operation: 'a#undo' } },
    },
    { type: 'Retried', data: { isOwing: true }, metadata: { isIdle: true } },
  ])
  expect(await eventsOf('r/a~undo')).toMatchObject([
    { data: { format: 4, baseFormat: 3, isUndo: true, input: { input: 7, result: 1 } } },
    { type: 'QuietWoken' },
    { type: 'Done' },
    { type: 'Failed' },
  ])
})

test.each(['stuck', 'middle'])(
  'the cancellation of a stopped parent without undos lets a stopped run below it undo its work: %s',
  async (workflow) => {
    await start((run) => run.child('c', workflow), {
      middle: (run) => run.child('c', 'stuck'),
      stuck: (run) => till.pay(run, 'a').then(() => new Promise(() => undefined)),
    })
    expect(await summary()).toBe('+a stopped')
    expect(await cancel()).toBe('+a -a cancelled')
    expect(await flows.counts({ state: 'failed' })).toMatchObject({ failed: 0 })
  },
)
