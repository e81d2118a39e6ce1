import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { FileObjects } from './file-objects.js'
import { pageObjectsMax } from './object-store.js'

test('a directory lists more objects than one page has, each once', async () => {
  await using folder = await tempFolder()
  const names = Array.from({ length: pageObjectsMax + 1 }, (_, at) => `parts/${10_000 + at}`)
  mkdirSync(join(folder.path, 'parts'))
  for (const name of names) writeFileSync(join(folder.path, name), '')
  const objects = new FileObjects(pathToFileURL(folder.path).href, folder.path)
  const pageAfter = async (after?: string): Promise<[string[], boolean]> => {
    const page = await objects.list('parts/', after)
    return [page.objects.map(({ name }) => name), page.hasMore]
  }
  expect(await pageAfter()).toEqual([names.slice(0, -1), true])
  expect(await pageAfter(names.at(-2))).toEqual([names.slice(-1), false])
  expect(await pageAfter(names[0])).toEqual([names.slice(1), false])
})
