import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { setUp } from '../../tests-support/set-up.js'
import type { Run } from '../index.js'

test('a function that goes on after continueWith stops before its next effect', async () => {
  const { deploy, typesIn } = await setUp(inMemory)
  let isCorrected = false
  const { flows } = await deploy({
    async batch(run, page: number) {
      await run.append('page', 'out', { type: `Page${page}` })
      if (page < 2 && isCorrected) return run.continueWith(page + 1)
      if (page < 2) await run.continueWith(page + 1)
      return run.append('report', 'out', { type: 'Report' })
    },
  })
  await expect(flows.run('batch', 'r', 1)).rejects.toThrow('return run.continueWith(input)')
  isCorrected = true
  await flows.retry('r')
  await flows.result('r')
  expect(await typesIn('out')).toEqual(['Page1', 'Page2', 'Report'])
})

test('a finally runs after continueWith, also around a helper', async () => {
  const { deploy, typesIn } = await setUp(inMemory)
  const work = async (run: Run, page: number): Promise<void> =>
    (await run.step('page', () => page < 2)) ? run.continueWith(page + 1) : undefined
  const { flows } = await deploy({
    async batch(run, page: number) {
      try {
        return await work(run, page)
      } finally {
        await run.append('unlock', 'out', { type: `Unlocked${page}` })
      }
    },
  })
  await flows.run('batch', 'r', 1)
  expect(await typesIn('out')).toEqual(['Unlocked1', 'Unlocked2'])
})
