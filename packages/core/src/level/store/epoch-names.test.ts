import { expect, test } from 'vitest'
import { range } from '../../../conformance/support.js'
import { epochNamesMax } from '../../contract/limits.js'
import { bytesOfText } from '../../contract/text/utf8.js'
import type { LeaderJournal } from './cluster-copy.js'
import { EpochNames } from './epoch-names.js'

test('a new name of an epoch takes the place of the oldest when there are too many', async () => {
  const epoch = epochNamesMax + 1
  const earlier = range(1, epochNamesMax).map((one) => {
    return { name: `name ${one}`, epoch: one, afterLsn: one, endLsn: one + 1 }
  })
  const names = new EpochNames({
    clusterId: 'cluster',
    epoch,
    applied: () => ({ epoch, lsn: epoch }),
    get: async () => bytesOfText(JSON.stringify({ cluster: 'cluster', names: earlier })),
    write: async () => undefined,
  } as Partial<LeaderJournal> as LeaderJournal)
  await names.nameOwn()
  expect(names.all).toMatchObject([...earlier.slice(1), { epoch }])
})
