import { beforeEach, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string
beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = folder
  return remove
})

const goethe = (line: string, input = '') =>
  runGoethe([...line.split(' '), '--data', data], { input })
const read = async (topic: string) => jsonLines((await goethe(`read ${topic} --json`)).stdout)

test('a copy through --payload json tells JSON strings from text', async () => {
  const payloads = ['"42"', '42', 'word', '"word"', '""', 'null', '"\\ud800"']
  await goethe(`append old ${payloads.join(' ')}`)
  await goethe(
    'append new --format events',
    (await goethe('read old --json --payload json')).stdout,
  )
  expect((await read('new')).map(({ payload }) => payload)).toEqual(payloads)
})

const table = 'data,tags\n"{""user"": 4}","[""a b""]"\nplain text,{c}\n'

test('with --data-field, cells may hold JSON, and paths reach into them', async () => {
  await goethe(
    'append a --format csv --data-field data --tag-field tags --tag-field data.user',
    table,
  )
  expect(await read('a')).toMatchObject([
    { payload: '{"user":4}', tags: ['a b', 'user:4'] },
    { payload: 'plain text', tags: ['c'] },
  ])
  const { stderr } = await goethe('append a --format csv --data-field date', table)
  expect(stderr).toContain("has no field 'date'")
})

test('without --data-field, such cells stay text, and a note says so', async () => {
  const { stderr } = await goethe('append a --format csv --tag-field tags', table)
  expect((await read('a'))[1]).toMatchObject({ tags: ['tags:{c}'] })
  expect(stderr).toContain("The column 'tags' has lists or objects")
})
