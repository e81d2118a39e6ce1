/** The logs on which a seed can run. Each follows a manual clock. */
import { join } from 'node:path'
import type { BasicLogApi } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { openPostgresLog } from '@goethe/postgres'
import { openLog } from '@goethe/store'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { PostgresServer } from '../../packages/postgres/tests-support/postgres-server.js'
import { type Image, boot } from '../../packages/workflows/tests-support/memory-image.js'

type Log = BasicLogApi & { close(): Promise<void> }

export interface Machine {
  readonly log: Log
  readonly clock: ManualClock
  /** Only a log in memory can go back to a copy. The others go on from where they were closed. */
  copy(): Copy
}

export interface Copy {
  readonly taken: Promise<unknown>
  boot(time: bigint): Promise<Machine>
}

export interface Machines extends AsyncDisposable {
  /** Each has an empty log. */
  create(): Promise<Machine>
}

export async function machinesOf(kind: string): Promise<Machines> {
  let count = 0
  if (kind === 'memory') return { create: inMemory, [Symbol.asyncDispose]: () => Promise.resolve() }
  if (kind === 'directory') {
    const folder = await tempFolder()
    const at = (name: number) => (clock: ManualClock) =>
      openLog(join(folder.path, String(name)), { clock })
    return { ...folder, create: () => lasting(at(count++)) }
  }
  if (kind !== 'postgres')
    throw new Error(`--log must be memory, directory or postgres; got ${kind}`)
  const server = await PostgresServer.start()
  const at = (schema: string) => (clock: ManualClock) =>
    openPostgresLog(server.address, { schema, clock })
  return {
    create: () => lasting(at(`seed_${count++}`)),
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  }
}

async function inMemory(from?: Image, time?: bigint): Promise<Machine> {
  const machine = await boot(from, time)
  function copy(): Copy {
    const image = machine.image()
    return { taken: image.entries, boot: (later) => inMemory(image, later) }
  }
  return { ...machine, copy }
}

async function lasting(
  open: (clock: ManualClock) => Promise<Log>,
  time?: bigint,
): Promise<Machine> {
  const clock = manualClock(time)
  const copy = { taken: Promise.resolve(), boot: (later: bigint) => lasting(open, later) }
  return { log: await open(clock), clock, copy: () => copy }
}
