import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { runsAll } from '../../../core/tests-support/all-tests.js'
import { resultOf, startGoethe } from '../../tests-support/goethe-process.js'
import { type Kill, interruptedImports, variants } from '../../tests-support/interrupted-imports.js'

const kill: Kill = async (words, count, log) => {
  const child = startGoethe(words)
  const appendAll = log.appendAll.bind(log)
  const appends: Promise<unknown>[] = []
  // The kill comes while a batch is in flight, so the command never learns that it is stored.
  log.appendAll = (entries, options) => {
    count -= entries.length
    if (count <= 0) child.kill('SIGKILL')
    const appending = appendAll(entries, options)
    appends.push(appending)
    return appending
  }
  const { stderr } = await resultOf(child)
  log.appendAll = appendAll
  await Promise.allSettled(appends)
  expect(appends.length > 0 || words.join().includes('--resume')).toBe(true)
  return stderr
}

test.for(runsAll ? variants : variants.slice(-1))(
  'an import continues exactly after SIGKILL: %j',
  { timeout: 600_000 },
  async (variant) => {
    const imports = interruptedImports(variant, kill, { copies: 850, onlyKills: true })
    await fc.assert(imports, { numRuns: 1, endOnFailure: true })
  },
)
