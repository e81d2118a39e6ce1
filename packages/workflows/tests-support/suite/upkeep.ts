import type { BasicLogApi } from '@goethe/core'
import { expect, test } from 'vitest'
import { type Run, UnknownRunError, workflows } from '../../src/index.js'
import { type OpenLog, withoutServer } from '../logs.js'
import { replacing } from '../rival.js'
import { Gate, aborted, awaitPayment, day, fail, minute, paid, setUp } from '../set-up.js'

const echo = (_run: Run, input: unknown): unknown => input

export function testUpkeep(open: OpenLog): void {
  test('finished runs go a week after their end, and waiting runs stay', async () => {
    const { log, deploy } = await setUp(open)
    const { flows, pass } = await deploy({ echo, awaitPayment })
    await flows.run('echo', 'early', 1)
    for (const order of [1, 2]) await flows.start('awaitPayment', `r${order}`, order)
    await pass(5 * day)
    await log.append('payments', paid(1, 'cash'))
    await pass(2 * day - minute)
    expect(await flows.result('early')).toBe(1)
    await pass(day)
    await expect(flows.result('early')).rejects.toThrow(UnknownRunError)
    expect(await flows.describe('r1')).toMatchObject({
      input: 1,
      result: 'cash',
      startedAt: new Date('2026-01-01'),
    })
    await pass(8 * day)
    expect((await flows.list()).runs).toMatchObject([{ id: 'r2', state: 'waiting' }])
    await log.append('payments', paid(2, 'card'))
    expect(await flows.result('r2')).toBe('card')
    expect(await flows.run('echo', 'early', 2)).toBe(2)
  })

  test('a sweep beside a running step repeats nothing', async () => {
    const gate = new Gate()
    const { flows } = await (
      await setUp(open)
    ).deploy({ job: (run) => run.step('slow', gate.work) })
    await flows.start('job', 'r')
    await gate.entered
    const statuses = flows.follow('r')
    await statuses.next()
    expect(await flows.sweep({ keepMs: 0 })).toMatchObject({ carried: 1 })
    gate.open('done')
    expect((await statuses.next()).value).toMatchObject({ state: 'completed', result: 'done' })
    await statuses.return?.()
    expect(gate.calls).toBe(1)
  })

  test('a sweep keeps an old run that was retried', async () => {
    let isBroken = true
    const { flows, pass } = await (
      await setUp(open)
    ).deploy(
      { order: (run) => (isBroken ? fail('broken') : run.sleep('rest', day)) },
      { keepMs: Infinity },
    )
    await flows.start('order', 'r')
    await pass(9 * day)
    isBroken = false
    await flows.retry('r')
    await flows.sweep({ keepMs: day })
    await pass(day)
    expect(await flows.describe('r')).toMatchObject({ state: 'completed' })
  })

  test('a stopped run outlasts sweeps, until a cancellation dismisses it', async () => {
    const { flows, worker } = await (
      await setUp(open)
    ).deploy({ stuck: () => new Promise(() => undefined), broken: () => fail('broken') })
    for (const name of ['stuck', 'broken']) await flows.start(name, name)
    await worker.idle()
    for (const _ of [1, 2]) await flows.sweep({ keepMs: 0 })
    expect((await flows.list()).runs).toMatchObject([{ id: 'stuck', state: 'failed' }])
    expect(await flows.cancel('stuck')).toBe(true)
    expect(await flows.counts()).toMatchObject({ failed: 0, cancelled: 1 })
    await worker.idle()
    await flows.sweep({ keepMs: 0 })
    expect((await flows.list()).runs).toEqual([])
  })

  test("redact('*') rejects after its work while runs about the tag remain", async () => {
    const { log, define } = await setUp(open)
    const flows = define({ echo })
    const tags = ['customer:4']
    await log.append('users', { tags, data: 'lotte' })
    await flows.start('echo', 'r', 'lotte', { tags })
    const redact = (): Promise<unknown> => log.redact('*', { match: { tags }, reason: 'asked' })
    await expect(redact()).rejects.toThrow("the journal 'workflows' still has runs")
    expect((await log.seek('users', 'start'))!.redacted).toBeDefined()
    await flows.erase('customer:4')
    expect(await redact()).toMatchObject({ count: 0 })
  })

  test('a trim leaves the journal alone', async () => {
    const { log, deploy } = await setUp(open)
    const { flows, pass } = await deploy({ awaitPayment })
    await flows.start('awaitPayment', 'r', 1)
    await pass(minute)
    expect(await log.trim('workflows', { before: 'end' })).toMatchObject({
      count: 0,
      heldBy: 'keeper',
    })
    await flows.sweep({ keepMs: 0 })
    expect(await log.trim('workflows', { before: 'end' })).toMatchObject({
      count: 0,
      heldBy: 'keeper',
    })
    await log.append('payments', paid(1, 'cash'))
    expect(await flows.result('r')).toBe('cash')
  })

  test('a run fails visibly if somebody deletes the hold and trims', async () => {
    const { log, deploy } = await setUp(open)
    const { flows, pass } = await deploy({ awaitPayment })
    await flows.start('awaitPayment', 'r', 1)
    await pass(minute)
    await withoutServer(log).cursor('workflows', 'keeper').delete()
    await log.trim('workflows', { before: 'end' })
    await pass(60 * minute)
    expect((await flows.list({ state: 'failed' })).runs).toMatchObject([
      { id: 'r', error: { message: expect.stringContaining('A trim') } },
    ])
    await expect(flows.retry('r')).rejects.toThrow('cannot be retried')
  })

  test('erase removes a person from finished, waiting, running and scheduled runs', async () => {
    const { log, deploy } = await setUp(open)
    const gate = new Gate()
    const { flows, worker } = await deploy({
      echo,
      awaitPayment,
      job: (run) => run.step('slow', gate.work),
      parent: async (run) => run.child('copy', echo, await awaitPayment(run, 1)),
    })
    const person = { tags: ['customer:lotte'] }
    await flows.run('echo', 'finished', 'lotte', person)
    await flows.run('echo', 'other', 'albert', { tags: ['customer:albert'] })
    await flows.start('awaitPayment', 'waiting', 2, person)
    await log.append('payments', { type: 'Paid', tags: ['order:1', ...person.tags], data: 'lotte' })
    await flows.run('parent', 'received')
    await log.append('orders', [], {
      schedule: [{ ...flows.starting('echo', 'later', 'lotte', person), delayMs: day }],
    })
    await flows.start('job', 'running', 'lotte', person)
    const step = await gate.entered

    expect(await flows.erase('customer:lotte')).toBe(5)
    step.progress('lotte')
    gate.open('lotte')
    await worker.idle()
    expect(await everythingIn(log)).not.toContain('lotte')
    expect(await flows.result('other')).toBe('albert')
    expect(await flows.describe('waiting')).toMatchObject({ state: 'cancelled', isErased: true })
    await expect(flows.result('finished')).rejects.toThrow('The run was erased')
  })

  test('erase finds a run by the event that has started it, by its waits and by its appends', async () => {
    const { log, deploy } = await setUp(open)
    const person = 'customer:lotte'
    const { flows, worker } = await deploy(
      {
        echo,
        wait: (run, tags: string[]) => run.waitFor('any', { tags }),
        note: (run, tag: string) => run.append('note', 'notes', { tags: [tag] }),
      },
      {},
      { on: { users: ({ data }) => ['echo', 'joined', data] } },
    )
    await log.append('users', { tags: [person], data: 'lotte' })
    await flows.start('wait', 'first tag', [person])
    await flows.start('wait', 'second tag', ['basket:1', person])
    await flows.start('wait', 'other', ['basket:1'])
    await flows.start('note', 'appended', person)
    await worker.idle()
    expect(await flows.erase(person)).toBe(4)
    expect(await everythingIn(log)).not.toContain('lotte')
    expect((await flows.list({ state: 'waiting' })).runs).toMatchObject([{ id: 'other' }])
  })

  test('erase follows the value and the error of a child to its ancestors, also after the child is gone', async () => {
    const { log, deploy } = await setUp(open)
    const visit = async (run: Run, ending: string): Promise<unknown> => {
      const others = Array.from({ length: 40 }, (_, index) => `seat:${index}`)
      await run.append('seats', 'notes', { tags: others })
      const { data } = await run.waitFor('paid', { tags: ['order:1'] })
      return ending === 'error' ? fail(`No address for ${String(data)}`) : data
    }
    const parent = (run: Run, ending: string): Promise<unknown> =>
      run.child('visit', visit, ending).catch(String)
    const top = async (run: Run, ending: string): Promise<void> => {
      await run.child('parent', parent, ending)
      await run.sleep('rest', 9 * day)
    }
    const { flows, worker, pass } = await deploy({ visit, parent, top })
    await log.append('payments', { tags: ['order:1', 'customer:lotte'], data: 'lotte' })
    await flows.start('top', 'value', 'value')
    await pass(minute)
    await flows.sweep({ keepMs: 0 })
    await flows.start('top', 'error', 'error')
    await worker.idle()
    expect(await flows.erase('customer:lotte')).toBe(4)
    await worker.idle()
    expect(await everythingIn(log)).not.toContain('lotte')
    expect(await flows.describe('value')).toMatchObject({ state: 'cancelled', isErased: true })
  })

  test('erase spares a parent that has got no data from the child, and the children that began before it did', async () => {
    const { log, deploy } = await setUp(open)
    const serve = async (run: Run, { name, answer }: Record<string, string>): Promise<unknown> => {
      await run.append('note', 'notes', { tags: [`customer:${name}`] })
      if (run.id.startsWith('open')) await run.sleep('rest', day)
      return answer
    }
    const batch = async (run: Run, answer?: string): Promise<void> => {
      await run.child('first', serve, { name: 'albert' })
      await run.child('second', serve, { name: 'lotte', ...(answer && { answer }) })
    }
    const single = (run: Run): Promise<unknown> =>
      run.child('only', serve, { name: 'lotte' }).catch(String)
    const { flows, worker } = await deploy({ serve, batch, single })
    await flows.start('batch', 'silent')
    await flows.start('batch', 'told', 'yes')
    await flows.start('single', 'open')
    await worker.idle()
    await flows.erase('customer:lotte')
    await worker.idle()
    const { runs } = await flows.list()
    const spared = runs.filter(({ isErased }) => !isErased).map(({ id }) => id)
    expect(spared.sort()).toEqual(['open', 'silent', 'silent/first', 'told/first'])
    expect(await flows.result('open')).toBe('Cancelled: The run was erased')
    expect(await everythingIn(log)).not.toContain('lotte')
  })

  test('erase reaches a child that began before its parent got the tag', async () => {
    const { log, deploy } = await setUp(open)
    const parent = async (run: Run, name: string): Promise<void> => {
      await run.child('copy', echo, name)
      await run.append('note', 'notes', { tags: [`customer:${name}`] })
    }
    const { flows } = await deploy({ echo, parent })
    await flows.run('parent', 'r', 'lotte')
    expect(await flows.erase('customer:lotte')).toBe(2)
    expect(await everythingIn(log)).not.toContain('lotte')
  })

  test('erase reaches the child of an earlier generation', async () => {
    const { log, deploy } = await setUp(open)
    const parent = async (run: Run, name?: string): Promise<unknown> => {
      if (name === undefined) return undefined
      await run.child('copy', echo, name)
      await run.append('note', 'notes', { tags: [`customer:${name}`] })
      return run.continueWith(undefined)
    }
    const { flows } = await deploy({ echo, parent })
    await flows.run('parent', 'r', 'lotte')
    expect(await flows.erase('customer:lotte')).toBe(2)
    expect(await everythingIn(log)).not.toContain('lotte')
  })

  test('erase finds a child whose parent is gone', async () => {
    const { log, deploy } = await setUp(open)
    const rest = (run: Run): Promise<unknown> =>
      run
        .sleep('rest', day)
        .catch(() =>
          run.step('clean up', () => fail('busy'), { shielded: true, retryDelayMs: day }),
        )
    const parent = async (run: Run): Promise<void> => {
      const { data } = await run.waitFor('paid', { tags: ['order:1'] })
      await Promise.race([run.child('rest', 'rest', data), run.sleep('patience', minute)])
    }
    const { flows, pass } = await deploy({ rest, parent })
    await log.append('payments', { tags: ['order:1', 'customer:lotte'], data: 'lotte' })
    await flows.start('parent', 'r')
    await pass(minute)
    await flows.sweep({ keepMs: 0 })
    expect(await flows.erase('customer:lotte')).toBe(1)
    expect(await everythingIn(log)).not.toContain('lotte')
  })

  test('erase aborts a running step', async () => {
    const gate = new Gate()
    const { flows } = await (
      await setUp(open)
    ).deploy({ job: (run) => run.step('slow', gate.work) })
    await flows.start('job', 'r', undefined, { tags: ['customer:4'] })
    const step = await gate.entered
    await flows.erase('customer:4')
    await aborted(step)
    expect(gate.calls).toBe(1)
  })

  test('a command that reads all topics by a tag sees no event of the journal', async () => {
    const { log, deploy } = await setUp(open)
    const { flows } = await deploy({ awaitPayment })
    await log.append('payments', paid(1))
    await flows.run('awaitPayment', 'r', 1, { tags: ['order:1'] })
    expect(await log.read('*', { match: { tags: ['order:1'] } }).toArray()).toMatchObject([
      { topic: 'payments' },
    ])
  })

  test('a sweep that has read a run before its erasure stores no copy', async () => {
    const { log, deploy } = await setUp(open)
    const { flows, pass } = await deploy({ rest: (run) => run.sleep('rest', day) })
    await flows.start('rest', 'r', 'lotte', { tags: ['customer:4'] })
    await pass(day)
    const slow = replacing(log, {
      async append(topic, events, options) {
        if (Array.isArray(events)) expect(await flows.erase('customer:4')).toBe(1)
        return log.append(topic, events, options)
      },
    })
    await workflows(slow, {}).sweep({ keepMs: minute })
    expect(await everythingIn(log)).not.toContain('lotte')
    expect(await flows.describe('r')).toMatchObject({ isErased: true })
  })

  test('a trim of a watched topic stops at the events that the router has not read', async () => {
    const { log, deploy } = await setUp(open)
    const trim = (): Promise<unknown> => log.trim('payments', { before: 'end' })
    const first = await deploy({ awaitPayment })
    for (const order of [1, 2]) await first.flows.start('awaitPayment', `r${order}`, order)
    await log.append('payments', paid(0))
    await first.worker.idle()
    await log.pauseConsumer('payments', 'workflows-router')
    await log.append('payments', paid(1, 'cash'))
    expect(await trim()).toMatchObject({ count: 1, heldBy: 'workflows-router' })
    await log.resumeConsumer('payments', 'workflows-router')
    expect(await first.flows.result('r1')).toBe('cash')
    await first.worker.idle()
    await first.worker.close()

    await log.append('payments', paid(2, 'card'))
    expect(await trim()).toMatchObject({ count: 1, heldBy: 'workflows-router' })
    const { flows, worker } = await deploy({ awaitPayment })
    expect(await flows.result('r2')).toBe('card')
    await worker.idle()
    expect(await trim()).toMatchObject({ count: 1 })
  })

  test('a worker gives the router its hold back, and keeps its position', async () => {
    const { log, deploy } = await setUp(open)
    await (await deploy({})).worker.close()
    const { lastId } = await log.append('payments', paid(1))
    await withoutServer(log)
      .cursor('payments', 'workflows-router', { hold: false })
      .seek({ after: lastId })
    await log.pauseConsumer('payments', 'workflows-router')
    await deploy({})
    expect(await log.cursors({ topic: 'payments' })).toMatchObject([{ hold: true, sequence: 1 }])
  })

  test('a worker reports an event that a trim has taken between the router and the run', async () => {
    const { log, deploy, errors } = await setUp(open)
    const first = await deploy({ awaitPayment })
    await first.flows.start('awaitPayment', 'r', 1)
    await first.worker.idle()
    await first.worker.close()
    // This worker routes, but lacks the workflow.
    const router = await deploy({}, { onError: String })
    await log.append('payments', paid(1))
    await router.worker.idle()
    await router.worker.close()
    await log.trim('payments', { before: 'end' })
    const { flows, pass } = await deploy({ awaitPayment })
    await pass(minute)
    expect(errors.splice(0).map(String)).toEqual([
      expect.stringContaining("the event for the wait 'paid' before run 'r' got it"),
    ])
    await log.append('payments', paid(1, 'again'))
    expect(await flows.result('r')).toBe('again')
  })
}

async function everythingIn(log: BasicLogApi): Promise<string> {
  const events = [...(await log.read('workflows').toArray()), ...(await log.scheduled('workflows'))]
  return events
    .map(({ tags, payload }) => `${tags.join()} ${new TextDecoder().decode(payload)}`)
    .join('\n')
}
