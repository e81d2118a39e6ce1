import { expect, test } from 'vitest'
import type { Run } from '../../src/index.js'
import type { OpenLog } from '../logs.js'
import { Gate, aborted, setUp } from '../set-up.js'

export function testJobs(open: OpenLog): void {
  test('a web handler follows the progress of a job to its end', async () => {
    const { define, deploy, typesIn } = await setUp(open)
    const gate = new Gate()
    const definitions = { encode: (run: Run) => run.step('encode', gate.work) }
    await deploy(definitions)
    const web = define(definitions)
    await web.start('encode', 'r')
    const { progress } = await gate.entered
    const seen: unknown[] = []
    for await (const status of web.follow('r')) {
      seen.push([status.state, status.progress, status.result])
      if (status.progress === undefined) progress(1)
      if (status.progress !== 1) continue
      for (let percent = 2; percent <= 100; percent++) progress(percent)
      gate.open('film.mp4')
    }
    expect(seen.slice(0, 2)).toEqual([
      ['running', undefined, undefined],
      ['running', 1, undefined],
    ])
    expect(seen.slice(-2)).toEqual([
      ['running', 100, undefined],
      ['completed', 100, 'film.mp4'],
    ])
    expect((await typesIn('workflows')).filter((type) => type === 'Progress').length).toBeLessThan(
      4,
    )
  })

  test('workers share a limit', async () => {
    const { log, deploy } = await setUp(open)
    const gate = new Gate()
    const limit = { name: 'encoder', concurrency: 1 }
    const definitions = { encode: (run: Run) => run.step('encode', gate.work) }
    const { flows } = await deploy(definitions, {}, { limit })
    await deploy(definitions, {}, { limit })
    for (const id of ['a', 'b', 'c']) await flows.start('encode', id)
    await gate.entered
    expect(await log.describeConsumer('workflows', 'executor')).toMatchObject({
      limit: { running: 1 },
    })
    expect(gate.calls).toBe(1)
    gate.open('done')
    expect(await Promise.all(['a', 'b', 'c'].map((id) => flows.result(id)))).toEqual([
      'done',
      'done',
      'done',
    ])
  })

  test('a closing worker finishes its step, and leaves the next one to another', async () => {
    const { deploy } = await setUp(open)
    const gate = new Gate()
    const on = (name: string) => async (run: Run) => [
      await run.step('one', gate.work),
      await run.step('two', () => name),
    ]
    const { flows, worker } = await deploy({ job: on('old') })
    await flows.start('job', 'r')
    await gate.entered
    const closing = worker.close()
    gate.open('first')
    await closing
    await deploy({ job: on('new') })
    expect(await flows.result('r')).toEqual(['first', 'new'])
    expect(gate.calls).toBe(1)
  })

  test('after the timeout of close, another worker repeats the step, and no attempt is used', async () => {
    const { deploy } = await setUp(open)
    const gate = new Gate()
    const { flows, stopAtOnce } = await deploy({ job: (run) => run.step('one', gate.work) })
    await flows.start('job', 'r')
    const step = await gate.entered
    await stopAtOnce()
    await aborted(step)
    await deploy({ job: (run) => run.step('one', ({ attempt }) => attempt) })
    expect(await flows.result('r')).toBe(1)
    expect((await flows.describe('r')).timeline.map(({ type }) => type)).toEqual([
      'Started',
      'Done',
      'Completed',
    ])
  })
}
