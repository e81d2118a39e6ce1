import { BatchAppender } from '@goethe/input'
import * as fc from 'fast-check'
import { test, vi } from 'vitest'
import { runsAll } from '../../../core/tests-support/all-tests.js'
import { type Kill, interruptedImports, variants } from '../../tests-support/interrupted-imports.js'
import { runGoethe } from '../../tests-support/run-goethe.js'

/** Leaves the log as a kill after any row would: the later events never reach it, and no error is printed. */
const kill: Kill = async (words, count) => {
  const add = Reflect.get(BatchAppender.prototype, 'add')
  const spy = vi.spyOn(BatchAppender.prototype, 'add')
  spy.mockImplementation(async function (this: BatchAppender, ...args) {
    if (count-- > 0) await add.apply(this, args)
  })
  const { stderr } = await runGoethe(words).finally(() => spy.mockRestore())
  return stderr
}

test.for(variants)(
  'an interrupted import continues exactly: %j',
  { timeout: 300_000 },
  async (variant) => {
    await fc.assert(interruptedImports(variant, kill), { numRuns: runsAll ? 25 : 4 })
  },
)
