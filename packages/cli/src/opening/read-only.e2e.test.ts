import { spawnSync } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { EventLog } from '@goethe/core'
import { openSharedLog } from '@goethe/shared'
import { logDatabase } from '@goethe/store'
import { beforeEach, describe, expect, it } from 'vitest'
import { copyRunning } from '../../../core/tests-support/copy-running.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

const main = fileURLToPath(new URL('../../dist/main.js', import.meta.url))
const events = 40

/** Permissions stop root only after it has given up this capability. */
const launcher = process.geteuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override'] : []

describe.runIf(process.platform === 'linux')('a read-only directory', () => {
  let folder: string
  let data: string
  let scratch: string

  beforeEach(async () => {
    const temporary = await temporaryFolder()
    folder = temporary.folder
    data = join(folder, 'log')
    scratch = join(folder, 'tmp')
    mkdirSync(scratch)
    return () => {
      for (const path of paths(folder)) chmodSync(path, 0o700)
      return temporary.remove()
    }
  })

  const paths = (root: string): string[] =>
    ['.', ...readdirSync(root, { recursive: true, encoding: 'utf8' })].map((one) => join(root, one))

  const contents = (): string[][] =>
    paths(data)
      .filter((path) => statSync(path).isFile())
      .map((path) => [path, readFileSync(path, 'base64')])

  function setModes(directoryMode: number, fileMode: number): void {
    for (const path of paths(data)) {
      try {
        chmodSync(path, statSync(path).isDirectory() ? directoryMode : fileMode)
      } catch (error) {
        // An open log renames and removes files in other threads.
        if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
      }
    }
  }

  const protect = (fileMode = 0o444): void => setModes(0o555, fileMode)

  function goethe(...args: string[]): { status: number | null; stdout: string; stderr: string } {
    const [program, ...rest] = [...launcher, process.execPath, main, ...args, '--data', data]
    const env = { PATH: process.env['PATH'], TMPDIR: scratch }
    return spawnSync(program!, rest, { env, encoding: 'utf8' })
  }

  /** The log has several segments. */
  async function written(directory: string): Promise<EventLog> {
    const log = await EventLog.open(logDatabase(directory, { segmentBytes: 64 * 1024 }))
    for (let at = 0; at < events; at++) await log.append('orders', `${at} `.padEnd(8000, 'x'))
    return log
  }

  function expectWhole(): void {
    const before = contents()
    const { status, stdout, stderr } = goethe('read', 'orders')
    expect({ status, stderr }).toEqual({ status: 0, stderr: expect.not.stringMatching(/^goethe:/) })
    expect(stdout.trim().split('\n')).toHaveLength(events)
    expect(goethe('verify')).toMatchObject({ status: 0 })
    expect(contents()).toEqual(before)
    expect(readdirSync(scratch)).toEqual([])
  }

  it('is read and verified, also if it was shared, and refuses changes', async () => {
    await (await written(data)).close()
    await (await openSharedLog(data)).close()
    protect()
    expectWhole()
    expect(goethe('append', 'orders', 'Faust').stderr).toContain('can only read the directory')
    expect(goethe('delete', 'orders', '--yes').stderr).toContain('can only read the directory')
  })

  it('is read and verified if only its contents are protected', async () => {
    await (await written(data)).close()
    protect()
    chmodSync(data, 0o755)
    expectWhole()
    expect(goethe('append', 'orders', 'Faust').status).toBeGreaterThan(0)
  })

  it.for([0o444, 0o666])('has all events of a log that was not closed (mode %i)', async (mode) => {
    await using _open = await written(join(folder, 'open'))
    copyRunning(join(folder, 'open'), data)
    protect(mode)
    expect(paths(data).filter((path) => path.endsWith('.segment')).length).toBeGreaterThan(2)
    expectWhole()
  })

  it('has all events after a kill that has left an unfinished table', async () => {
    await using _open = await written(join(folder, 'open'))
    copyRunning(join(folder, 'open'), data)
    // The recovery writes its first table under such a name.
    const last = Math.max(...readdirSync(data).map((name) => Number.parseInt(name, 10) || 0))
    expect(last).toBeGreaterThan(0)
    for (const number of [last + 1, last + 2])
      writeFileSync(join(data, `${String(number).padStart(6, '0')}.ldb`), '')
    protect()
    expectWhole()
  })

  it('names its own file if that is damaged', async () => {
    await (await written(data)).close()
    const file = join(data, 'segments', '0000000001.segment')
    writeFileSync(file, readFileSync(file).fill(0, 20_000, 20_100))
    protect()
    const { status, stdout } = goethe('verify')
    expect(status).toBe(1)
    expect(stdout).toContain(`"${file}"`)
  })

  it('is read with a flipped bit in a table, which only its copy corrects', async () => {
    await (await written(data)).close()
    const table = paths(data).find((path) => path.endsWith('.ldb'))!
    const bytes = readFileSync(table)
    bytes[20]! ^= 1
    writeFileSync(table, bytes)
    protect()
    expectWhole()
    expect(goethe('verify').stderr).toContain('flipped bit')
  })

  it('is refused while a writer has the log open', async () => {
    await using _open = await written(data)
    protect()
    const { stderr } = goethe('read', 'orders')
    setModes(0o755, 0o755)
    expect(stderr).toContain('GOETHE_LOCKED')
  })
})
