import { AsyncLocalStorage } from 'node:async_hooks'
import { expect, onTestFinished, test, vi } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { Gate, aborted, day, fail, minute, setUp } from '../../tests-support/set-up.js'

test('an attempt fails after its timeout, although its work ignores the signal', async () => {
  const gate = new Gate()
  const { flows } = await (
    await setUp(inMemory)
  ).deploy({ job: (run) => run.step('call', gate.work, { timeoutMs: 1, retryDelayMs: 0 }) })
  await expect(flows.run('job', 'r')).rejects.toMatchObject({ name: 'TimeoutError' })
  expect([gate.calls, (await gate.entered).signal.aborted]).toEqual([3, true])
})

test('a function chooses the delay from the original error, or leaves it to the default', async () => {
  const refusal = Object.assign(new Error('429'), { headers: { waits: [minute] } })
  const { flows, pass } = await (
    await setUp(inMemory)
  ).deploy({
    job: (run) =>
      run.step('call', () => Promise.reject(refusal), {
        retryDelayMs: (error: typeof refusal, attempt) => error.headers.waits[attempt - 1],
      }),
  })
  await flows.start('job', 'r')
  await pass(minute)
  const delays = (await flows.describe('r')).timeline.flatMap(({ time, until }) =>
    until ? +until - +time : [],
  )
  expect(delays).toEqual([minute, 2000])
})

test('each delay of a step is twice the one before, up to the longest', async () => {
  const options = { maxAttempts: 6, retryDelayMs: minute, retryDelayMsMax: 10 * minute }
  const { flows, pass } = await (
    await setUp(inMemory)
  ).deploy({ job: (run) => run.step('call', () => Promise.reject(new Error('busy')), options) })
  await flows.start('job', 'r')
  for (const minutes of [1, 2, 4, 8]) await pass(minutes * minute)
  const delays = (await flows.describe('r')).timeline.flatMap(({ time, until }) =>
    until ? (+until - +time) / minute : [],
  )
  expect(delays).toEqual([1, 2, 4, 8, 10])
})

test('a step runs in the context of its caller', async () => {
  const tenant = new AsyncLocalStorage<string>()
  const { flows } = await (
    await setUp(inMemory)
  ).deploy({
    job: (run) =>
      Promise.all(
        ['a', 'b'].map((name) => tenant.run(name, () => run.step(name, () => tenant.getStore()))),
      ),
  })
  expect(await flows.run('job', 'r')).toEqual(['a', 'b'])
  tenant.disable()
})

test('two runs with one id have different keys', async () => {
  const { flows, worker } = await (
    await setUp(inMemory)
  ).deploy({ job: (run) => run.step('pay', ({ key }) => key) })
  const first = await flows.run('job', 'r')
  await worker.idle()
  await flows.sweep({ keepMs: 0 })
  expect(await flows.run('job', 'r')).not.toBe(first)
})

test("failed attempts do not count for a run's size, and the result of a child counts once", async () => {
  const { flows } = await (
    await setUp(inMemory)
  ).deploy({
    file: () => 'x'.repeat(249_000),
    async job(run) {
      for (let file = 0; file < 16; file++) await run.child('file', 'file')
      return run.step('call', ({ attempt }) => attempt === 10 || fail('x'.repeat(4000)), {
        maxAttempts: 10,
        retryDelayMs: 0,
      })
    },
  })
  expect(await flows.run('job', 'r')).toBe(true)
})

test.each([
  [new ReferenceError('printer is not defined'), 1],
  [new TypeError('printer.print is not a function'), 1],
  [new TypeError('fetch failed', { cause: new Error('refused') }), 0],
  [new Error('busy'), 0],
])('the retries after %s give %i warnings', async (error, count) => {
  const warned = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warned.mockRestore())
  const { flows } = await (
    await setUp(inMemory)
  ).deploy({ job: (run) => run.step('call', () => Promise.reject(error), { retryDelayMs: 0 }) })
  for (const id of ['a', 'b']) await expect(flows.run('job', id)).rejects.toThrow(error.message)
  expect(warned.mock.calls.flat()).toEqual(
    Array(count).fill(expect.stringContaining(String(error))),
  )
})

test.each(['cancel', 'erase'] as const)('%s aborts a step that has a timeout', async (method) => {
  const gate = new Gate()
  const { deploy } = await setUp(inMemory)
  const { flows } = await deploy({ job: (run) => run.step('call', gate.work, { timeoutMs: day }) })
  await flows.start('job', 'r', undefined, { tags: ['customer:4'] })
  const step = await gate.entered
  await flows[method](method === 'cancel' ? 'r' : 'customer:4')
  await aborted(step)
  expect(step.signal.reason).not.toMatchObject({ name: 'TimeoutError' })
  gate.open('late')
})

test('a cancellation waits for a shielded step only until its timeout', async () => {
  const { deploy } = await setUp(inMemory)
  const options = { timeoutMs: 1, shielded: true, maxAttempts: 2 }
  const gate = new Gate()
  const { flows, worker, pass } = await deploy({
    job: (run) => run.step('call', gate.work, options).catch(() => run.sleep('rest', day)),
  })
  await flows.start('job', 'r')
  await worker.idle()
  await flows.cancel('r')
  await pass(minute)
  expect([(await flows.describe('r')).state, gate.calls]).toEqual(['cancelled', 2])
})

test('a step gets its whole timeout, although that of the handler is shorter', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const gate = new Gate()
  const { clock, deploy } = await setUp(inMemory)
  const { flows } = await deploy({
    job: (run) => run.step('export', gate.work, { timeoutMs: day }),
  })
  await flows.start('job', 'r')
  const { signal } = await gate.entered
  for (let ms = 0; ms < 40 * minute; ms += 10_000) {
    vi.advanceTimersByTime(10_000)
    clock.advance(10_000)
  }
  expect(signal.aborted).toBe(false)
  gate.open('done')
  expect([await flows.result('r'), gate.calls]).toEqual(['done', 1])
})
