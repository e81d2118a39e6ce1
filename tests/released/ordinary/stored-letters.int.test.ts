import { manualClock } from '@goethe/core/testing'
import { test } from 'vitest'
import {
  assertCopyIsNotApplied,
  assertEarlierLettersStay,
  assertLettersFollowAfterRollback,
  restored,
} from '../../../packages/core/tests-support/earlier-letters.js'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { loadLastRelease, today } from './versions.js'

test.skipIf(!hasLastRelease())('the dead letters of the last release go no sooner', async () => {
  await using folder = await tempFolder()
  const options = { clock: manualClock(), retentionIntervalMs: 1e12 }
  await using old = await (await loadLastRelease()).openLog(folder.path, options)
  await assertEarlierLettersStay(old, options.clock, async () => {
    await old.close()
    return today.openLog(folder.path, options)
  })
})

test.skipIf(!hasLastRelease())('those in its backup go no sooner', async () => {
  await using folder = await tempFolder()
  const options = { clock: manualClock(), retentionIntervalMs: 1e12 }
  await using old = await (await loadLastRelease()).openLog(`${folder.path}/old`, options)
  await assertEarlierLettersStay(old, options.clock, async () =>
    restored(old, await today.openLog(`${folder.path}/new`, options)),
  )
})

test.skipIf(!hasLastRelease())('a copied retention removes no held letter', async () => {
  await using folder = await tempFolder()
  const options = { clock: manualClock(), retentionIntervalMs: 1e12 }
  await using old = await (await loadLastRelease()).openLog(folder.path, options)
  await assertCopyIsNotApplied(old, options.clock, async () => {
    await old.close()
    return today.openLog(folder.path, options)
  })
})

test.skipIf(!hasLastRelease())('the letters of a rollback follow their topic', async () => {
  await using folder = await tempFolder()
  const options = { clock: manualClock(), retentionIntervalMs: 1e12 }
  const released = await loadLastRelease()
  await assertLettersFollowAfterRollback(
    () => released.openLog(folder.path, options),
    options.clock,
    () => today.openLog(folder.path, options),
  )
})
