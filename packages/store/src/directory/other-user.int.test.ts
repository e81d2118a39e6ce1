import { chownSync, readFileSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { logDatabase } from '../database/log-database.js'
import { openLog } from '../open-log.js'

const service = 65534

describe.runIf(process.geteuid?.() === 0)('a program of root with the log of another user', () => {
  let directory: string
  const paths = (): string[] =>
    readdirSync(directory, { recursive: true, encoding: 'utf8' }).map((name) =>
      join(directory, name),
    )
  const files = (): unknown[] =>
    paths().map((path) => [
      path,
      statSync(path).uid,
      statSync(path).isFile() && readFileSync(path, 'hex'),
    ])

  beforeEach(async () => {
    const folder = await tempFolder()
    directory = folder.path
    const log = await EventLog.open(logDatabase(directory, { segmentBytes: 4096 }))
    for (const title of ['Faust', 'Tasso', 'Egmont']) await log.append('plays', title.repeat(2000))
    await log.close()
    for (const path of [directory, ...paths()]) chownSync(path, service, service)
    return () => folder[Symbol.asyncDispose]()
  })

  it('changes no file with readOnly', async () => {
    const before = files()
    const log = await openLog(directory, { readOnly: true })
    expect(await log.read('plays').toArray()).toHaveLength(3)
    await expect(openLog(directory)).rejects.toMatchObject({ code: 'GOETHE_LOCKED' })
    await log.close()
    expect(files()).toEqual(before)
  })

  it('warns once that it has taken the log', async () => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    for (let count = 0; count < 2; count++) await (await openLog(directory)).close()
    expect(warn.mock.calls).toEqual([
      [expect.stringContaining(`chown -R ${service}`), { code: 'GOETHE_OTHER_USER' }],
    ])
  })
})
