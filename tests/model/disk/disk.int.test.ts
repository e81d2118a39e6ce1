import fs from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { Random } from '../../../packages/core/tests-support/random.js'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { Disk } from './disk.js'

let disk: Disk
let path: string
beforeEach(async () => {
  const folder = await tempFolder()
  const directory = fs.realpathSync(folder.path)
  fs.mkdirSync(join(directory, 'segments'))
  path = join(directory, 'segments', 'state')
  fs.writeFileSync(path, 'old')
  disk = new Disk(directory)
  return () => {
    disk[Symbol.dispose]()
    return folder[Symbol.asyncDispose]()
  }
})

it('the disk removes a file that damage has removed before', async () => {
  fs.rmSync(path)
  await fs.promises.rm(path, { force: true })
  disk.losePower(new Random(1))
  expect(fs.existsSync(path)).toBe(false)
})

it('the disk replaces a file that damage has removed before', async () => {
  fs.rmSync(path)
  fs.writeFileSync(`${path}.new`, 'new')
  await fs.promises.rename(`${path}.new`, path)
  expect(fs.readFileSync(path, 'utf8')).toBe('new')
})

it('the disk opens a file that goes before the caller hears of the opening', async () => {
  const opening = new Promise<number>((resolve, reject) => {
    fs.open(`${path}.new`, 'w', (error, file) => (error === null ? resolve(file) : reject(error)))
  })
  fs.rmSync(`${path}.new`)
  await expect(opening.then(fs.closeSync)).resolves.toBeUndefined()
})
