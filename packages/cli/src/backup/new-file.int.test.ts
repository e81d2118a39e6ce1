import { mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { NewFile } from './new-file.js'

it.runIf(process.platform !== 'win32')(
  'a backup whose directory was replaced fails, and leaves the other one alone',
  async () => {
    const temporary = await temporaryFolder()
    onTestFinished(() => temporary.remove())
    const backups = join(temporary.folder, 'backups')
    mkdirSync(backups)
    const file = await NewFile.create(join(backups, 'goethe'))
    renameSync(backups, `${backups}-away`)
    mkdirSync(backups)
    writeFileSync(join(backups, 'goethe.partial'), 'of another backup')
    await expect(file.finish(join(backups, 'full'))).rejects.toThrow('or replaced')
    await file.close()
    expect(readdirSync(backups)).toEqual(['goethe.partial'])
  },
)

it.runIf(process.platform !== 'win32')('two backups at a time do not mix their bytes', async () => {
  const temporary = await temporaryFolder()
  onTestFinished(() => temporary.remove())
  const path = join(temporary.folder, 'backup')
  const [first, second] = [await NewFile.create(path), await NewFile.create(path)]
  await second.write(Buffer.from('second'))
  await first.write(Buffer.from('first'))
  await expect(first.finish(path)).rejects.toThrow('or replaced')
  await first.close()
  await second.finish(path)
  expect(readFileSync(path, 'utf8')).toBe('second')
})

it('the error for a file in a missing directory names that directory', async () => {
  const temporary = await temporaryFolder()
  onTestFinished(() => temporary.remove())
  const missing = join(temporary.folder, 'missing')
  await expect(NewFile.create(join(missing, 'x'))).rejects.toThrow(
    `there is no directory ${missing}`,
  )
})
