import { SegmentLevel } from '@goethe/store'
import { expect, it, vi } from 'vitest'
import { iterate, nextOf } from '../../core/conformance/support.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { openSharedLog } from './open-shared-log.js'

it('an owner keeps its log and its readers after a failed erasure', async () => {
  await using folder = await tempFolder()
  await using log = await openSharedLog(folder.path)
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
  await log.append('people', 'Gretchen')
  const reader = iterate(log.read('plays', { follow: true }))
  using erase = vi.spyOn(SegmentLevel.prototype, 'erase').mockRejectedValue(new Error('EMFILE'))
  await log.deleteTopic('people')
  await expect(log.waitForErasure()).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
  expect(warn.mock.calls[0]![0]).toContain('could not erase')
  erase.mockRestore()
  await log.waitForErasure()
  await log.append('plays', 'Faust')
  expect((await nextOf(reader)).text()).toBe('Faust')
})
