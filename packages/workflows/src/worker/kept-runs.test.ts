import type { BasicLogApi } from '@goethe/core'
import { expect, onTestFinished, test } from 'vitest'
import { boot } from '../../tests-support/memory-image.js'
import { started } from '../journal/changes.js'
import { Journal } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { type Draft, draft, entryOfDraft } from '../journal/stored-form.js'
import { shortRunEvents } from '../tuning.js'
import { KeptRuns } from './kept-runs.js'

const stepOf = (name: string): Draft => draft('r', 'Done', { name, kind: 'step' })

async function keepLongRun(log: BasicLogApi): Promise<[KeptRuns, RunState]> {
  const steps = Array.from({ length: shortRunEvents }, (_, index) => stepOf(`step-${index}`))
  await log.append('workflows', [
    started('r', { workflow: 'job', version: 1, tags: ['customer:4'] }),
    ...steps,
  ])
  const kept = new KeptRuns(new Journal(log))
  onTestFinished(() => kept.clear())
  kept.keep(await kept.load('r'))
  const loaded = await kept.load('r')
  kept.keep(loaded)
  return [kept, loaded.state]
}

test('a kept state gets the new events of its run', async () => {
  await using log = (await boot()).log
  const [kept, state] = await keepLongRun(log)
  await log.append('workflows', stepOf('new'))
  expect((await kept.load('r')).state).toBe(state)
  expect(state.operations.has('new')).toBe(true)
})

test('a kept state does not outlive a redaction', async () => {
  await using log = (await boot()).log
  const [kept] = await keepLongRun(log)
  await log.redact('workflows', {
    match: { tags: ['about:customer:4'] },
    keepTags: ['run'],
    reason: 'Request',
  })
  expect((await kept.load('r')).state.isErased).toBe(true)
})

test('a kept state does not outlive the loss of its last write', async () => {
  await using log = (await boot()).log
  const [kept, state] = await keepLongRun(log)
  state.apply(entryOfDraft(stepOf('lost'), state.lastPosition + 1n))
  expect((await kept.load('r')).state.operations.has('lost')).toBe(false)
})
