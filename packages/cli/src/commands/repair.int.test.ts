import { join } from 'node:path'
import { openStore as openLog } from '@goethe/server/store'
import { expect, test } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { spoil } from '../../../store/tests-support/repair-sample.js'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'

test('repair says what is saved and what is lost', async () => {
  await using folder = await tempFolder()
  const data = join(folder.path, 'log')
  const to = join(folder.path, 'new')
  for (const text of ['Faust', 'Egmont'])
    await runGoethe(['append', 'orders', text.padEnd(2000), '--data', data])
  spoil(data, /segment$/, 'Faust')
  const text = await runGoethe(['repair', '--data', data, '--to', to, '--text'])
  expect(text.code).toBe(0)
  expect(text.stdout).toContain(
    `Lost events:\n  orders: sequences 1 to 1\nOther changes:\n  The format of the log now has: attributes\n1 event saved in ${to}, 1 lost\n`,
  )
  const json = await runGoethe(['repair', '--to', `${to}-2`], {
    environment: { GOETHE_DATA: data },
  })
  expect(jsonLines(json.stdout)).toMatchObject([{ events: 1, lost: [{ topic: 'orders' }] }])
  expect(await runGoethe(['repair', '--to', to])).toMatchObject({ code: 2 })
})

test('repair and upgrade say what to do about a log that is missing or open', async () => {
  await using folder = await tempFolder()
  const data = join(folder.path, 'log')
  const commands = [['repair', '--to', join(folder.path, 'new')], ['upgrade']]
  for (const command of commands)
    expect(await runGoethe([...command, '--data', data])).toMatchObject({ code: 3 })
  await using _log = await openLog(data)
  for (const command of commands) {
    expect(await runGoethe([...command, '--data', data])).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/GOETHE_LOCKED.*\s+Stop that program/),
    })
  }
})
