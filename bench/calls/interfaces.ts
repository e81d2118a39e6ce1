/** The ways to make a call. Each works on its own copy of a filled store, with the default options. */
import type { BasicLogApi } from '@goethe/core'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { addressOf } from '../postgres/database'
import { goethe as server, goetheCommand } from '../server/contestants/goethe'
import { freePort, startNode } from '../server/server-process'
import { runCommand } from '../src/run-command'
import type { Run } from '../src/scenario'
import type { Call, Command } from './calls'
import { openShared } from './shared-directory'
import { copyOfDatabase, copyOfDirectory } from './stocks'
import { type Tables, postgresTables, sqliteTables } from './tables'

export interface Caller {
  /** The ids of the dead letters, if its calls need them. */
  letters: readonly bigint[]
  /** Returns the function that makes the call, unless the interface lacks it. */
  bind(call: Call): (() => Promise<number | undefined>) | undefined
  close(): Promise<void>
}

export const interfaces: Record<string, (run: Run) => Promise<Caller>> = {
  async embedded(run) {
    const { openLog } = await import('@goethe/store')
    return onLog(await openLog(await copyOfDirectory(run, 'log')))
  },
  SQLite: async (run) => onTables(sqliteTables(await copyOfDirectory(run, 'tables'))),
  async shared(run) {
    const [directory, port] = [await copyOfDirectory(run, 'log'), await freePort()]
    const script = fileURLToPath(new URL('directory-owner.js', import.meta.url))
    const owner = await startNode(script, [directory, String(port)], port)
    return onLog(await openShared(directory), owner.stop)
  },
  async gRPC(run) {
    const { connect } = await import('@goethe/client')
    const started = await server.start(await copyOfDirectory(run, 'log'), 'fsync')
    return onLog(connect(`goethe://127.0.0.1:${started.port}`), () => started.close())
  },
  async HTTP(run) {
    const { connect } = await import('@goethe/client/web')
    const started = await server.start(await copyOfDirectory(run, 'log'), 'fsync')
    return onLog(connect(`http://127.0.0.1:${started.httpPort}`), () => started.close())
  },
  async PostgreSQL(run) {
    const { openPostgresLog } = await import('@goethe/postgres')
    return onLog(await openPostgresLog(addressOf(await copyOfDatabase(run, 'log'))))
  },
  'PostgreSQL tables': async (run) =>
    onTables(await postgresTables(await copyOfDatabase(run, 'tables'))),
  async command(run) {
    const goethe = commandOn(await copyOfDirectory(run, 'log'), join(run.directory, 'rows.ndjson'))
    return {
      letters: [],
      bind: (call) => call.command && (() => call.command!(goethe)),
      close: () => Promise.resolve(),
    }
  },
}

async function onLog(log: BasicLogApi, stopServer?: () => Promise<unknown>): Promise<Caller> {
  return {
    letters: (await log.read('mails/dead-letters').toArray()).map(({ id }) => id),
    bind: (call) => () => call.log(log),
    async close() {
      await log.close()
      await stopServer?.()
    },
  }
}

function onTables(tables: Tables): Caller {
  return {
    letters: [],
    bind: (call) => () => call.tables(tables.query),
    close: () => tables.close(),
  }
}

function commandOn(directory: string, file: string): Command {
  return async (line, rows) => {
    const args = [goetheCommand, ...line.split(' '), '--data', directory, '--json']
    if (rows !== undefined) {
      await writeFile(file, rows.map((row) => `${JSON.stringify(row)}\n`).join(''))
      args.push(file)
    }
    const lines = (await runCommand(process.execPath, args)).match(/.+/g) ?? []
    return lines.map((text) => JSON.parse(text) as Record<string, unknown>)
  }
}
