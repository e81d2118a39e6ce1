import { expect, test } from 'vitest'
import type { Run } from '../../src/index.js'
import type { OpenLog } from '../logs.js'
import { minute, paid, setUp } from '../set-up.js'

async function collect(run: Run): Promise<unknown> {
  await run.sleep('pause', minute)
  return (await run.waitFor('paid', { tags: ['order:1'] }, { after: 'start' })).data
}

export function testStarts(open: OpenLog): void {
  test('the first scheduled start of an id counts, and any other start takes the id at once', async () => {
    const { log, deploy } = await setUp(open)
    const { flows, pass } = await deploy({ echo: (_run, input: number) => input })
    const delay = { delayMs: minute }
    const ids = ['start start', 'start starting', 'starting start', 'starting starting']
    for (const id of ids)
      for (const [input, way] of id.split(' ').entries()) {
        if (way === 'start') await flows.start('echo', id, input, { delayMs: minute / 2 })
        else
          await log.append('orders', 'placed', {
            schedule: [flows.starting('echo', id, input, delay)],
          })
      }
    await pass(minute)
    expect(await Promise.all(ids.map((id) => flows.result(id)))).toEqual([0, 0, 1, 0])
  })

  test("a start with another workflow's id is refused, and a scheduled one is reported", async () => {
    const { log, define } = await setUp(open)
    let report: (error: unknown) => void
    const reported = new Promise((resolve) => (report = resolve))
    const flows = define({ order: () => 1, refund: () => 2 }, { onError: (error) => report(error) })
    await flows.start('order', 'r')
    expect(await flows.start('order', 'r')).toBe(false)
    await expect(flows.start('refund', 'r')).rejects.toThrow("belongs to a run of 'order'")
    await log.append('returns', 'returned', { schedule: [flows.starting('refund', 'r')] })
    expect(String(await reported)).toContain("belongs to a run of 'order'")
  })

  test('reuse replaces a stopped run only after its cancellation, and reports the skipped start', async () => {
    const { deploy, errors } = await setUp(open)
    const { flows } = await deploy({ job: (run) => void run.step('pay', () => 1) })
    await expect(flows.run('job', 'r')).rejects.toThrow('never ran')
    expect(await flows.start('job', 'r', undefined, { reuse: 'ended' })).toBe(false)
    expect(errors.splice(0).map(String)).toEqual([expect.stringContaining("run 'r' is stopped")])
    await flows.cancel('r')
    expect(await flows.start('job', 'r', undefined, { reuse: 'ended' })).toBe(true)
  })

  test("after: 'start' begins at the write that has scheduled a run, also after a delay and a sweep", async () => {
    const { log, deploy } = await setUp(open)
    const { flows, pass } = await deploy({ collect })
    const schedule = [
      flows.starting('collect', 'now'),
      flows.starting('collect', 'later', undefined, { delayMs: 1000 }),
    ]
    await log.append('payments', paid(1, 'old'), { schedule })
    await log.append('payments', paid(1, 'new'))
    await pass(minute / 2)
    await flows.sweep({ keepMs: 0 })
    await pass(minute)
    for (const id of ['now', 'later'])
      expect(await flows.describe(id)).toMatchObject({ result: 'new' })
  })
}
