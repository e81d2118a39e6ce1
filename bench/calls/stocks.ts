/** The filled stores, and the copies of them that a turn changes. */
import { mkdir, mkdtemp } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { addressOf, createDatabase, withPool } from '../postgres/database'
import { backgroundWork } from '../src/rest'
import type { DataSet, Run, Scale } from '../src/scenario'
import { copyStore } from '../src/store-files'
import type { Parcels } from './parcels'
import { postgresTables, sqliteTables } from './tables'

type Kind = 'log' | 'tables'

/** The name of the data set also begins those of its databases. */
export function dataSet(name: string, parcelsOf: (scale: Scale) => Parcels): DataSet {
  return {
    name,
    async build(data, scale) {
      const parcels = parcelsOf(scale)
      const { openLog } = await import('@goethe/store')
      const { openPostgresLog } = await import('@goethe/postgres')
      const databases = [
        await createDatabase(`${name}_log`),
        await createDatabase(`${name}_tables`),
      ]
      for (const open of [
        () => openLog(join(data, 'log')),
        () => openPostgresLog(addressOf(databases[0]!)),
      ]) {
        await using log = await open()
        await parcels.fillLog(log)
        await backgroundWork()
      }
      await mkdir(join(data, 'tables'))
      for (const tables of [
        sqliteTables(join(data, 'tables')),
        await postgresTables(databases[1]!),
      ]) {
        await parcels.fillTables(tables.query)
        await tables.close()
      }
      for (const database of databases)
        await withPool(database, (pool) => pool.query('vacuum analyze'))
    },
  }
}

export async function copyOfDirectory({ data, directory }: Run, kind: Kind): Promise<string> {
  const copy = await mkdtemp(join(directory, kind))
  await copyStore(join(data, kind), copy)
  return copy
}

export async function copyOfDatabase({ data }: Run, kind: Kind): Promise<string> {
  const copy = `turn_${process.pid}_${Date.now()}`
  const text = `create database ${copy} template ${basename(data)}_${kind} strategy file_copy`
  await withPool('postgres', (pool) => pool.query(text))
  return copy
}
