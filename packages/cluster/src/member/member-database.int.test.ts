import { renameSync } from 'node:fs'
import { join } from 'node:path'
import { GoetheError } from '@goethe/core'
import { expect, test } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { memberDatabase, memberDatabaseIn } from './member-database.js'
import { StoreDirectory } from './store-directory.js'

test('a store with segments that arrives after the choice of the database is not opened', async () => {
  await using folder = await tempFolder()
  const [directory, disk] = [join(folder.path, 'member'), join(folder.path, 'disk')]
  const store = memberDatabase(join(disk, 'store'))
  await store.put(Buffer.from('a'), Buffer.from('b'))
  await store.close()
  const database = await memberDatabaseIn(directory, () => new GoetheError('GOETHE_FORMAT', 'held'))
  renameSync(disk, directory)
  await expect(StoreDirectory.open({ directory, database })).rejects.toThrow('during the opening')
})
