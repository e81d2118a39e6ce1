import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { openLog } from '../open-log.js'
import { checkDirectory } from './directory-argument.js'

it('a file URL names its directory, also as text', () => {
  const path = resolve('my data')
  expect(checkDirectory(pathToFileURL(path))).toBe(path)
  expect(checkDirectory(pathToFileURL(path).href)).toBe(path)
})

it.each(['c://data', 'tenant:17', './s3://company'])('%s is a path', (path) => {
  expect(checkDirectory(path)).toBe(path)
})

it.each([
  [':memory:', 'EventLog.open(new MemoryLevel())'],
  [{ supports: {} }, 'EventLog.open(database)'],
  [new URL('postgres://database.invalid/shop'), 'openPostgresLog'],
  [new URL('https://server.invalid'), 'call connect'],
  ['goethe://server.invalid:1337', 'call connect'],
  ['s3://company/orders', "the option 'bucket'"],
  ['S3://company/orders', "the option 'bucket'"],
  ['memory://', 'new MemoryLevel()'],
  ['sqlite::memory:', 'new MemoryLevel()'],
  ['file:./data', "without 'file:'"],
  ['', 'a path or a file URL'],
  [undefined, 'a path or a file URL; got undefined'],
])('openLog(%j) names the right call', async (directory, advice) => {
  await expect(openLog(directory as string)).rejects.toMatchObject({
    name: 'ArgumentError',
    message: expect.stringContaining(advice) as string,
  })
})
