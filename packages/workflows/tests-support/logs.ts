/** The kinds of logs on which workflows must do the same. Each follows a manual clock, and closes with its test. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from '@goethe/client'
import type { BasicLogApi, Clock } from '@goethe/core'
import { openLog } from '@goethe/store'
import { onTestFinished } from 'vitest'
import { TestServer, memoryLog } from '../../client/tests-support/test-server.js'

export type OpenLog = (clock: Clock) => Promise<BasicLogApi>

export const inMemory: OpenLog = async (clock) => {
  const log = await memoryLog({ clock })
  onTestFinished(() => log.close())
  return log
}

export const inDirectory: OpenLog = async (clock) => {
  const folder = mkdtempSync(join(tmpdir(), 'goethe-workflows-'))
  const log = await openLog(folder, { clock })
  onTestFinished(async () => {
    await log.close()
    rmSync(folder, { recursive: true })
  })
  return log
}

const storedLogs = new WeakMap<BasicLogApi, BasicLogApi>()

/** The log itself, for a change that its server would refuse. */
export function withoutServer(log: BasicLogApi): BasicLogApi {
  return storedLogs.get(log) ?? log
}

export const behindServer: OpenLog = async (clock) => {
  const stored = await memoryLog({ clock })
  const server = await TestServer.start(stored)
  const log = connect(server.address)
  storedLogs.set(log, stored)
  onTestFinished(async () => {
    await log.close()
    await server.stop(0)
    await stored.close()
  })
  return log
}
