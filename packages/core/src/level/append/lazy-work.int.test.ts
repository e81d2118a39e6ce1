import { ClassicLevel } from 'classic-level'
import { expect, test } from 'vitest'
import { FaultyLevel, holdNextWrite } from '../../../tests-support/faulty-level.js'
import { tempFolder } from '../../../tests-support/temp-folder.js'
import { EventLog } from '../event-log.js'

test('a commit with a lazy work waits for the disk if it also has an append', async () => {
  await using folder = await tempFolder()
  const level = new FaultyLevel(new ClassicLevel(folder.path))
  await using log = await EventLog.open(level)
  const report = (version: number): Promise<void> =>
    log.reportProjection('orders', 'totals', { version, state: 'ok' })
  const hold = holdNextWrite(level)
  const first = log.append('orders', 'Faust')
  await hold.held
  const syncs: (boolean | undefined)[] = []
  level.faults.write = (operations, write, { sync }) => {
    syncs.push(sync)
    return write(operations)
  }
  const together = [report(1), log.append('orders', 'Egmont')]
  hold.release()
  await Promise.all([first, ...together])
  expect(syncs).toEqual([true])
  await report(2)
  expect(syncs).toEqual([true, false])
})
