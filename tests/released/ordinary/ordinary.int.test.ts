import { beforeAll, describe, expect, test } from 'vitest'
import { warn } from '../../../packages/core/src/contract/warnings/warn.js'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { assertKept } from './compare.js'
import { type Program, usualWays } from './program.js'
import { appends } from './programs/appends.js'
import { consumers } from './programs/consumers.js'
import { cursors } from './programs/cursors.js'
import { mended } from './programs/mended.js'
import { reads } from './programs/reads.js'
import { resources } from './programs/resources.js'
import { schemas } from './programs/schemas.js'
import { times } from './programs/times.js'
import { trims } from './programs/trims.js'
import { workflows } from './programs/workflows.js'
import { type Goethe, loadLastRelease, today } from './versions.js'

const subjects = {
  appends,
  reads,
  cursors,
  times,
  trims,
  consumers,
  schemas,
  workflows,
  mended,
  resources,
}

describe.skipIf(!hasLastRelease())('beside the last release', () => {
  let release: Goethe
  beforeAll(async () => void (release = await loadLastRelease()))

  for (const [subject, programs] of Object.entries(subjects))
    for (const program of programs)
      for (const way of program.ways ?? usualWays)
        test(`${subject}, ${way}: ${program.title}`, () => assertKept(program, way, release))

  describe('the comparison', () => {
    const isToday: Program['run'] = async ({ goethe }) => goethe.EventLog === today.EventLog
    const difference = { reason: 'It has changed.', released: { gives: false } }
    const warning = async (): Promise<void> => warn('GOETHE_STARTS_LATER', 'It comes once')

    test.each<Program & { error: string }>([
      { title: 'another result', run: isToday, gives: true, error: 'differs from' },
      {
        title: 'a new warning',
        run: async ({ goethe }) => (goethe === today ? warning() : undefined),
        gives: undefined,
        warns: ['GOETHE_STARTS_LATER'],
        error: 'differs from',
      },
      { title: 'a warning of both versions', run: warning, gives: undefined, error: 'on both' },
      {
        title: 'an error of both versions',
        run: ({ log }) => log.describe('unknown'),
        gives: undefined,
        error: 'on both',
      },
      { title: 'a past difference', run: async () => 1, gives: 1, difference, error: 'agree' },
      { title: 'a wrong change', run: isToday, gives: 1, difference, error: difference.reason },
      {
        title: 'a misstated difference',
        run: isToday,
        gives: true,
        difference: { ...difference, released: { gives: 0 } },
        error: 'in another way',
      },
    ])('notices $title', async (program) => {
      await expect(assertKept(program, 'memory', release)).rejects.toThrow(program.error)
    })
  })
})
