import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog, GoetheError } from '@goethe/core'
import { expect, onTestFinished, test } from 'vitest'
import { copyOf } from '../../../core/tests-support/copies.js'
import { steadyLevel } from '../../../core/tests-support/unsteady-level.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { checkReplacement } from './backup-replacement.js'

test('a replica that is behind does not replace a backup', async () => {
  const { folder, remove } = await temporaryFolder()
  onTestFinished(remove)
  const [level, file] = [steadyLevel(), join(folder, 'backup')]
  await using log = await EventLog.open(level)
  await log.append('orders', 'Faust')
  const confirm = () => Promise.reject(new GoetheError('GOETHE_READ_ONLY', 'A replica'))
  const copy = await copyOf(level)
  Object.assign(copy.supports, { confirm: true })
  await using replica = await EventLog.open(Object.assign(copy, { confirm }))
  await log.cursor('orders', 'mailer').seek('end')
  await log.exportTo((chunk) => appendFile(file, chunk))
  const reasonToKeep = await checkReplacement(replica, file, 0n)
  const result = await replica.exportTo(() => undefined)
  expect(await reasonToKeep(result, true)).toContain('has not reached the point')
})
