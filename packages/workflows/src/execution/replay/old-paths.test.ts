/** Runs whose paths a release up to 0.13 has stored. */
import { expect, test } from 'vitest'
import { inMemory } from '../../../tests-support/logs.js'
import { day, setUp } from '../../../tests-support/set-up.js'
import type { Run } from '../../index.js'
import type { Reaction } from '../../journal/reactions.js'

const path: Reaction[] = [
  { to: '', began: ['a'] },
  { to: 'a', began: ['b'] },
  { to: 'b', began: ['rest'] },
]

/** The run has done 'a' and 'b', and its sleep is over. Returns its state and its effects after each release. */
async function states(
  releases: string[][],
  { format = 2, reactions = path } = {},
): Promise<string[]> {
  const { log, deploy } = await setUp(inMemory)
  const stored = [
    ['Started', { format, workflow: 'job', version: 1, tags: [] }],
    ['Done', { name: 'a', kind: 'step' }],
    ['Done', { name: 'b', kind: 'step' }],
    ['Waiting', { name: 'rest', kind: 'sleep', delayMs: 0, ...(format > 1 && { reactions }) }],
    ['Woken', { name: 'rest', isDue: true }],
  ] as const
  await log.append(
    'workflows',
    stored.map(([type, data]) => ({ type, tags: ['run:r'], data })),
  )
  const found: string[] = []
  for (const names of releases) {
    const effects: string[] = []
    async function job(run: Run): Promise<void> {
      for (const name of names)
        await (name === 'rest' ? run.sleep(name, 0) : run.step(name, () => effects.push(name)))
      await run.sleep('later', day + 1)
    }
    const { flows, worker, pass } = await deploy({ job }, { onError: String })
    await pass(day)
    const { state, heldBecause, error } = await flows.describe('r')
    found.push([(heldBecause ?? error) ? 'held' : state, ...effects].join(' '))
    await worker.close()
  }
  return found
}

test.each([
  [['a', 'b', 'rest'], 'waiting'],
  [['b', 'a', 'rest'], 'waiting'],
  [['b', 'rest'], 'waiting'],
  [['a', 'c', 'rest'], 'held'],
  [['a', 'b'], 'held'],
])('the first replay with the operations %j leaves the run %s', async (names, state) => {
  for (const format of [1, 2]) expect(await states([names], { format })).toEqual([state])
})

test.each([1, 2])('after that replay, the path of format %i is fixed', async (format) => {
  const moved = ['b', 'a', 'rest']
  expect(await states([moved, moved], { format })).toEqual(['waiting', 'completed'])
  expect(await states([moved, ['a', 'b', 'rest']], { format })).toEqual(['waiting', 'held'])
})

test('a path is open again after release 0.13 has let new code change it', async () => {
  const reactions = [
    { ...path[0]!, isFixed: true as const },
    ...path.slice(1),
    { to: '', began: ['b'] },
    { to: 'b', began: ['a'] },
    { to: 'a', began: ['rest'] },
  ]
  expect(await states([['b', 'a', 'rest']], { reactions })).toEqual(['waiting'])
})
