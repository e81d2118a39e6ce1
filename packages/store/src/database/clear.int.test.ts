import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { logDatabase } from '../index.js'

it('clear keeps to its limit and its range over several batches', async () => {
  await using folder = await tempFolder()
  await using level = logDatabase(folder.path)
  const text = { keyEncoding: 'utf8', valueEncoding: 'utf8' }
  const keys = Array.from({ length: 2500 }, (_, at) => String(at).padStart(4, '0'))
  await level.batch<string, string>(
    keys.map((key) => ({ type: 'put', key, value: 'x' })),
    text,
  )
  await level.clear<string>({ reverse: true, limit: 1200, ...text })
  expect(await level.keys<string>(text).all()).toEqual(keys.slice(0, 1300))
  await level.clear<string>({ gt: '0000', lt: '1299', ...text })
  expect(await level.keys<string>(text).all()).toEqual(['0000', '1299'])
})
