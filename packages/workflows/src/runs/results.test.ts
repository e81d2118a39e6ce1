import { expect, test, vi } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { replacing } from '../../tests-support/rival.js'
import { setUp } from '../../tests-support/set-up.js'
import { type Run, workflows } from '../index.js'

const definitions = {
  quick: (run: Run) => run.id,
  slow: (run: Run) => run.sleep('pause', 1000),
}

test('run() needs no read of its own while another caller keeps the live reader open', async () => {
  const bench = await setUp(inMemory)
  const deployed = await bench.deploy(definitions)
  const read = vi.fn<typeof bench.log.read>(bench.log.read.bind(bench.log))
  const caller = workflows(replacing(bench.log, { read: read as never }), definitions)
  const slow = caller.run('slow', 'other')
  await caller.run('quick', 'first')
  read.mockClear()
  expect(await caller.run('quick', 'second')).toBe('second')
  expect(read).not.toHaveBeenCalled()
  await deployed.pass(1000)
  await slow
})

test.each(['open', 'closed'])(
  'run() finds an end that came before the receipt of its start, while the live reader was %s',
  async (reader) => {
    const bench = await setUp(inMemory)
    const deployed = await bench.deploy(definitions)
    const withLateReceipts = replacing(bench.log, {
      async append(...all) {
        const receipt = await bench.log.append(...all)
        await deployed.worker.idle()
        return receipt
      },
    })
    const caller = workflows(withLateReceipts, definitions)
    const slow = reader === 'open' ? caller.run('slow', 'other') : undefined
    expect(await caller.run('quick', 'first')).toBe('first')
    expect(await caller.run('quick', 'second')).toBe('second')
    await deployed.pass(1000)
    await slow
  },
)
