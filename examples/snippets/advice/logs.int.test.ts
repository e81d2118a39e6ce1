import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openLog } from 'goethe'
import { type LogEvent, fold } from 'goethe/core'
import { versions, withSchemas } from 'goethe/schemas'
import { expect, onTestFinished } from 'vitest'
import { z } from 'zod'
import { follow } from './follow.js'

follow('SHARED_CACHE', 'to its name', async ({ log, follows }) => {
  await log.append('visits', 'home')
  for (const page of ['home', 'shop']) {
    const evolve = (sum: number, event: LogEvent): number => sum + Number(event.text() === page)
    await fold(log, 'visits', { cache: follows ? page : 'page', initial: () => 0, evolve })
  }
})

follow('SCHEMA_MISMATCH', 'add an upcast', async ({ log, follows }) => {
  const [any, whole] = [z.object({ euros: z.number() }), z.object({ euros: z.number().int() })]
  await withSchemas(log, { Paid: any }).append('a', { type: 'Paid', data: { euros: 1.2 } })
  const Paid = follows
    ? versions(any).next(whole, ({ euros }) => ({ euros: Math.round(euros) }))
    : whole
  const [event] = await withSchemas(log, { Paid }).read('a').toArray()
  expect(event!.data).toEqual({ euros: follows ? 1 : 1.2 })
})

follow('SHARED_LOG', 'eventBytesMax', async ({ follows }) => {
  const directory = await mkdtemp(join(tmpdir(), 'goethe-'))
  onTestFinished(() => rm(directory, { recursive: true }))
  await using _owner = await openLog(directory, { shared: true, eventBytesMax: 100 })
  await using _other = await openLog(directory, {
    shared: true,
    eventBytesMax: follows ? 100 : 200,
  })
})
