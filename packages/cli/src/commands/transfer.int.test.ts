import {
  cp,
  mkdir,
  readFile,
  readdir,
  rm,
  stat,
  symlink,
  truncate,
  writeFile,
} from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { openStore } from '@goethe/server'
import { beforeEach, describe, expect, test } from 'vitest'
import { commitLines } from '../../tests-support/commits.js'
import {
  type RunOptions,
  jsonLines,
  runGoethe,
  withoutIds,
} from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

const lines = commitLines(3000)
const fields = ['--topic-field', 'source', '--time-field', 'time']

let folder: string
let data: string
let file: string

beforeEach(async () => {
  const { folder: made, remove } = await temporaryFolder()
  folder = made
  data = join(folder, 'log')
  file = join(folder, 'commits.ndjson.gz')
  await writeFile(file, gzipSync(`${lines.join('\n')}\n`))
  return remove
})

describe('import', () => {
  test('each event gets its own topic and time', async () => {
    expect(await json('import', file, ...fields)).toMatchObject([{ count: 3000, skipped: 0 }])
    const events = await json('read', '*')
    expect(events.map(({ payload }) => payload)).toEqual(lines)
    for (const { payload, topic, time } of events) {
      const commit = JSON.parse(payload as string) as { source: string; time: string }
      expect(topic).toBe(commit.source)
      expect(Date.parse(time as string)).toBe(Date.parse(commit.time))
    }
  })

  test('it continues where it was interrupted', async () => {
    const some = `${lines.slice(0, 1234).join('\n')}\n`
    await goethe(['import', ...fields], { input: some })
    const again = await goethe(['import', file, ...fields])
    expect(again.code).toBe(1)
    expect(again.stderr).toContain('To continue an interrupted import, pass --resume')
    expect(await json('import', file, ...fields, '--resume')).toMatchObject([
      { count: 3000 - 1234, skipped: 1234 },
    ])
    expect((await json('read', '*')).map(({ payload }) => payload)).toEqual(lines)
    expect(await json('import', file, ...fields, '--resume')).toEqual([{ count: 0, skipped: 3000 }])
  })

  test('--resume refuses another input', async () => {
    const other = lines.map((line) => line.replace('"parents":', '"children":'))
    await goethe(['import', ...fields], { input: other.slice(0, 100).join('\n') })
    const { code, stderr } = await goethe(['import', file, ...fields, '--resume'])
    expect(code).toBe(1)
    expect(stderr).toContain('this is not the input of the interrupted import')
  })

  test('an error names its line', async () => {
    const input = `${lines[0]}\n${lines[1]}\nno JSON\n`
    const { code, stderr } = await goethe(['import', ...fields], { input })
    expect(code).toBe(1)
    expect(stderr).toContain('goethe: Line 3 of standard input is not JSON\n')
  })

  test('exported events are imported with their times', async () => {
    const log = await openStore(data)
    await log.append('old', Buffer.from('of 1970'), { time: 5_000_000_000_000n })
    await log.append('a', [Buffer.from([0xff, 0x00]), Buffer.from('{"x":1}'), Buffer.from('')])
    await log.append('b', Buffer.from('Faust\n'))
    await log.close()
    const packed = join(folder, 'all.ndjson.gz')
    expect(await json('export', '-o', packed)).toEqual([{ events: 5, file: packed }])
    const exported = (await goethe(['export'])).stdout
    data = join(folder, 'copy')
    expect(await json('import', packed)).toMatchObject([{ count: 5 }])
    expect(withoutIds((await goethe(['export'])).stdout)).toBe(withoutIds(exported))
  })

  test('no progress bar is drawn among events on a terminal', async () => {
    await goethe(['append', 'orders', 'Faust'])
    expect(await goethe(['export'], { terminal: true })).toMatchObject({ code: 0, stderr: '' })
  })

  test('lines that are not from an export are refused with the reason', async () => {
    const { stderr } = await goethe(['import', file])
    expect(stderr).toContain('is not from `goethe export`')
    expect(stderr).toContain('--topic-field FIELD')
  })
})

describe('backup and restore', () => {
  test('a single file restores everything', async () => {
    await goethe(['import', file, ...fields])
    await goethe(['consume', 'google/leveldb', '-c', 'x', '--limit', '3'])
    const backup = join(folder, 'backup')
    expect(await json('backup', backup)).toMatchObject([{ events: 3000, file: backup }])
    const before = await goethe(['export'])
    const cursors = await goethe(['cursors'])
    data = join(folder, 'copy')
    expect(await json('restore', backup)).toMatchObject([{ events: 3000 }])
    expect(await goethe(['export'])).toEqual(before)
    expect(await goethe(['cursors'])).toEqual(cursors)
    const again = await goethe(['restore', backup])
    expect(again).toMatchObject({ code: 0 })
  })

  test('a directory of backups is restored in order', async () => {
    const backups = join(folder, 'backups')
    for (const text of ['Faust', 'Egmont', 'Iphigenie']) {
      await goethe(['append', 'orders', text])
      await goethe(['backup', backups, '--since-last'])
    }
    expect((await goethe(['backup', backups, '--since-last', '--text'])).stdout).toBe(
      'nothing new since the last backup\n',
    )
    expect(await readdir(backups)).toHaveLength(3)
    data = join(folder, 'copy')
    expect(await json('restore', backups)).toMatchObject([
      { events: 1 },
      { events: 1 },
      { events: 1 },
    ])
    const { stdout } = await goethe(['read', 'orders', '--payloads'])
    expect(stdout).toBe('Faust\nEgmont\nIphigenie\n')
  })

  test('a backup since the last one includes changes of consumers and deletions', async () => {
    const backups = join(folder, 'backups/')
    await goethe(['append', 'orders', 'Faust', 'Egmont'])
    await goethe(['append', 'secret', 'x'])
    await goethe(['backup', backups])
    await goethe(['consume', 'orders', '-c', 'billing', '--limit', '2'])
    expect(await json('backup', backups, '--since-last')).toMatchObject([{ events: 0 }])
    await goethe(['delete', 'secret', '--yes'])
    await goethe(['retention', 'orders', '--age', '7d'])
    expect(await json('backup', backups, '--since-last')).toMatchObject([{ events: 0 }])
    expect((await goethe(['backup', backups, '--since-last', '--text'])).stdout).toBe(
      'nothing new since the last backup\n',
    )
    expect(await readdir(backups)).toHaveLength(3)
    const seen = async () => [await json('topics'), await json('cursors')]
    const before = await seen()
    data = join(folder, 'copy')
    await goethe(['restore', backups])
    expect(await seen()).toEqual(before)
    expect(await json('retention', 'orders')).toMatchObject([
      { retention: { ageMs: 7 * 86_400_000 } },
    ])
    await goethe(['restore', backups])
    expect(await seen()).toEqual(before)
  })

  test('a full backup of an unchanged log replaces the previous one', async () => {
    const backups = join(folder, 'backups/')
    await goethe(['append', 'orders', 'Faust'])
    await goethe(['backup', backups])
    await goethe(['backup', backups])
    expect(await readdir(backups)).toHaveLength(1)
    await goethe(['consume', 'orders', '-c', 'billing', '--limit', '1'])
    await goethe(['backup', backups])
    expect(await readdir(backups)).toHaveLength(2)
  })

  test('a backup of a damaged log replaces no other backup', async () => {
    const [backups, single] = [join(folder, 'backups/'), join(folder, 'single')]
    await goethe(['append', 'orders', 'Faust'.padEnd(2000, '.')])
    await goethe(['backup', backups])
    await goethe(['backup', single])
    const intact = await readFile(single)
    for (const name of await readdir(join(data, 'segments'))) {
      const bytes = await readFile(join(data, 'segments', name))
      if (bytes.includes('Faust')) bytes.write('Tasso', bytes.indexOf('Faust'))
      await writeFile(join(data, 'segments', name), bytes)
    }
    expect(await goethe(['backup', backups, '--skip-damaged'])).toMatchObject({ code: 0 })
    expect(await goethe(['backup', single, '--skip-damaged'])).toMatchObject({ code: 0 })
    expect(await readdir(backups)).toHaveLength(2)
    expect(await readFile(`${single}.kept-1`)).toEqual(intact)
    expect(await goethe(['backup', backups, '--skip-damaged'])).toMatchObject({ code: 0 })
    data = join(folder, 'copy')
    expect((await goethe(['restore', backups])).stderr).toContain('has placeholders for')
  })

  test('a backup replaces a file only if the log has all that the file has', async () => {
    const [earlier, single] = [join(folder, 'earlier'), join(folder, 'single')]
    await goethe(['append', 'orders', 'Faust'])
    await goethe(['backup', single])
    await cp(data, earlier, { recursive: true })
    await goethe(['append', 'orders', 'Egmont'])
    expect(await json('backup', single)).toMatchObject([{ events: 2 }])
    data = earlier
    const later = await readFile(single)
    expect((await goethe(['backup', single])).stderr).toMatch(
      /changes that the log lacks.*keep events that you redact/,
    )
    data = join(folder, 'unrelated')
    await goethe(['append', 'plays', 'Tasso'])
    expect((await goethe(['backup', single])).stderr).toContain(`now ${single}.kept-2`)
    expect(await readFile(`${single}.kept-1`)).toEqual(later)
  })

  test('an incremental backup does not replace a backup that begins earlier', async () => {
    const [full, next] = [join(folder, 'full'), join(folder, 'next')]
    await goethe(['append', 'orders', 'Faust'])
    const first = String((await json('backup', full))[0]!['lastId'])
    await goethe(['append', 'orders', 'Egmont'])
    const second = String((await json('backup', next, '--after', first))[0]!['lastId'])
    await goethe(['append', 'orders', 'Stella'])
    for (const [path, after] of [
      [full, first],
      [next, second],
    ] as const) {
      const before = await readFile(path)
      const { code, stderr } = await goethe(['backup', path, '--after', after])
      expect([code, stderr]).toEqual([1, expect.stringContaining('Use a new file name')])
      expect(await readFile(path)).toEqual(before)
    }
    expect(await json('backup', next, '--after', first)).toMatchObject([{ events: 2 }])
    data = join(folder, 'copy')
    expect(await json('restore', full, next)).toMatchObject([{ events: 1 }, { events: 2 }])
  })

  test('the backups of a restored log follow those of the former log in one directory', async () => {
    const backups = join(folder, 'backups/')
    await goethe(['append', 'orders', 'Faust'])
    await goethe(['backup', backups])
    await goethe(['retention', 'orders', '--age', '7d'])
    await goethe(['backup', backups, '--since-last'])
    data = join(folder, 'restored')
    await goethe(['restore', backups])
    await goethe(['retention', 'orders', '--age', '1d'])
    await goethe(['backup', backups])
    expect(await goethe(['backup', backups, '--since-last'])).toMatchObject({ code: 0 })
    data = join(folder, 'copy')
    expect(await goethe(['restore', backups])).toMatchObject({ code: 0 })
    expect(await json('retention', 'orders')).toMatchObject([{ retention: { ageMs: 86_400_000 } }])
  })

  test.runIf(process.platform !== 'win32')(
    'a directory of backups has no `..` behind a link',
    async () => {
      await mkdir(join(folder, 'releases', 'one'), { recursive: true })
      await symlink(join(folder, 'releases', 'one'), join(folder, 'current'))
      await goethe(['append', 'orders', 'Faust'])
      for (const command of ['backup', 'restore'])
        expect((await goethe([command, `${folder}/current/../backups/`])).stderr).toContain(
          'after a symbolic link',
        )
    },
  )

  test.runIf(process.platform !== 'win32')(
    'a backup follows a link, and replaces no device',
    async () => {
      const [file, link, device] = ['file', 'link', 'device'].map((name) => join(folder, name))
      await goethe(['append', 'orders', 'Faust'])
      await symlink(file!, link!)
      await symlink('/dev/null', device!)
      await goethe(['backup', link!])
      expect((await readFile(file!)).includes('Faust')).toBe(true)
      expect((await goethe(['backup', device!])).stderr).toContain('not a regular file')
    },
  )

  test('a restored log replaces only a backup whose changes it has', async () => {
    const [monday, latest] = [join(folder, 'monday'), join(folder, 'latest')]
    await goethe(['append', 'orders', 'Faust'])
    await goethe(['backup', monday])
    await goethe(['append', 'orders', 'Egmont'])
    await goethe(['backup', latest])
    data = join(folder, 'copy')
    await goethe(['restore', monday])
    await goethe(['append', 'orders', 'Tasso'])
    const before = await readFile(latest)
    expect(await goethe(['backup', latest])).toMatchObject({ code: 0 })
    expect(await readFile(`${latest}.kept-1`)).toEqual(before)
    expect(await json('backup', monday)).toMatchObject([{ events: 2 }])
    expect(await readdir(folder)).not.toContain('monday.kept-1')
  })

  test('a restore names the topics whose events the log has removed', async () => {
    const backup = join(folder, 'backup')
    await goethe(['append', 'orders', 'Faust'])
    await goethe(['backup', backup])
    data = join(folder, 'copy')
    expect(await goethe(['restore', backup])).toMatchObject({ code: 0, stderr: '' })
    await goethe(['delete', 'orders', '--yes'])
    expect((await goethe(['restore', backup])).stderr).toContain("had, in 'orders'")
  })

  test('earlier backups do not complete a restore that has deleted a topic', async () => {
    const backups = join(folder, 'backups/')
    await goethe(['append', 'audit', 'Faust'])
    await goethe(['backup', backups])
    await goethe(['delete', 'audit', '--yes'])
    await goethe(['append', 'orders', 'Egmont'.padEnd(5000, '.')])
    const last = (await json('backup', backups, '--since-last'))[0]!['file'] as string
    await truncate(last, 2000)
    data = join(folder, 'copy')
    expect(await goethe(['restore', backups])).toMatchObject({ code: 1 })
    await rm(last)
    const { code, stderr } = await goethe(['restore', backups])
    expect([code, stderr]).toEqual([1, expect.stringContaining('a part of a later backup')])
  })

  test('an older copy of a log is not backed up after its later state', async () => {
    const backups = join(folder, 'backups')
    await goethe(['append', 'orders', 'Faust'])
    const earlier = join(folder, 'earlier')
    await cp(data, earlier, { recursive: true })
    await goethe(['append', 'orders', 'Egmont'])
    await goethe(['backup', backups, '--since-last'])
    data = earlier
    const { code, stderr } = await goethe(['backup', backups, '--since-last'])
    expect(code).toBe(1)
    expect(stderr).toContain('make a full backup in a new directory')
    expect(await readdir(backups)).toHaveLength(1)
  })

  test('an older copy is not backed up there either when it has new events', async () => {
    const backups = join(folder, 'backups')
    await goethe(['append', 'orders', 'Faust'])
    const earlier = join(folder, 'earlier')
    await cp(data, earlier, { recursive: true })
    await goethe(['append', 'orders', 'Egmont'])
    await goethe(['backup', backups, '--since-last'])
    data = earlier
    await goethe(['append', 'orders', 'Tasso'])
    for (const options of [[], ['--since-last']]) {
      const { code, stderr } = await goethe(['backup', backups, ...options])
      expect([code, stderr]).toEqual([1, expect.stringContaining('another history')])
    }
    expect(await readdir(backups)).toHaveLength(1)
  })

  test('after a restore of an earlier state, a full backup needs a new directory', async () => {
    const backups = join(folder, 'backups/')
    await goethe(['append', 'orders', 'Faust'])
    const monday = (await json('backup', backups))[0]!['file'] as string
    await goethe(['append', 'orders', 'Egmont'])
    await goethe(['backup', backups])
    data = join(folder, 'restored')
    await goethe(['restore', monday])
    const { code, stderr } = await goethe(['backup', backups])
    expect([code, stderr]).toEqual([1, expect.stringContaining('full backup in a new directory')])
    expect(await readdir(backups)).toHaveLength(2)
    expect(await json('backup', join(folder, 'new/'))).toMatchObject([{ events: 1 }])
  })

  test.for<[string, number, (path: string) => Promise<void>]>([
    ['the full backup is missing', 0, (path) => rm(path)],
    ['an incremental backup is missing', 1, (path) => rm(path)],
    [
      'the full backup is cut short',
      0,
      async (path) => truncate(path, (await stat(path)).size - 1),
    ],
    ['an incremental backup is empty', 1, (path) => truncate(path)],
    [
      'the last backup is cut short',
      2,
      async (path) => truncate(path, (await stat(path)).size - 40),
    ],
  ])('if %s, only a full backup continues the series', async ([, at, harm]) => {
    const backups = join(folder, 'backups')
    const files: string[] = []
    for (const text of ['Faust', 'Egmont', 'Stella']) {
      await goethe(['append', 'orders', text])
      files.push((await json('backup', backups, '--since-last'))[0]!['file'] as string)
    }
    await harm(files[at]!)
    const before = await readdir(backups)
    const { code, stderr } = await goethe(['backup', backups, '--since-last'])
    expect([code, stderr]).toEqual([1, expect.stringContaining('Make a full backup')])
    expect(await readdir(backups)).toEqual(before)
    await goethe(['backup', backups])
    await goethe(['append', 'orders', 'Tasso'])
    expect(await json('backup', backups, '--since-last')).toMatchObject([{ events: 1 }])
    data = join(folder, 'copy')
    expect(await json('restore', backups)).toMatchObject([{ events: 3 }, { events: 1 }])
  })

  test('--after leaves no gap in a directory that can be restored', async () => {
    const backups = join(folder, 'backups/')
    await goethe(['append', 'orders', 'Faust'])
    const first = String((await json('backup', backups))[0]!['lastId'])
    const second = String((await json('append', 'orders', 'Egmont'))[0]!['lastId'])
    const { code, stderr } = await goethe(['backup', backups, '--after', second])
    expect([code, stderr]).toEqual([1, expect.stringContaining('would leave a gap')])
    expect(await json('backup', backups, '--after', first)).toMatchObject([{ events: 1 }])
    expect(await goethe(['backup', join(folder, 'new/'), '--after', second])).toMatchObject({
      code: 0,
    })
  })

  test('backups of different logs are not mixed', async () => {
    const backups = join(folder, 'backups')
    await goethe(['append', 'orders', 'Faust'])
    await goethe(['backup', backups, '--since-last'])
    data = join(folder, 'other')
    await goethe(['append', 'orders', 'Egmont'])
    const { code, stderr } = await goethe(['backup', backups, '--since-last'])
    expect(code).toBe(1)
    expect(stderr).toContain('belong to another log')
    expect(await readdir(backups)).toHaveLength(1)
  })

  test('a log that has other events refuses a backup', async () => {
    await goethe(['append', 'orders', 'Faust'])
    const backup = join(folder, 'backup')
    await goethe(['backup', backup])
    await goethe(['append', 'orders', 'Egmont'])
    const { code, stderr } = await goethe(['restore', backup])
    expect(code).toBe(1)
    expect(stderr).toContain('GOETHE_NOT_EMPTY')
  })

  test('a file that is no backup is refused with its name', async () => {
    const { code, stderr } = await goethe(['restore', file])
    expect(code).toBe(1)
    expect(stderr).toContain(`${file} is damaged or is not a backup`)
    expect(stderr).toContain('If the file contains JSON lines, use `goethe import`')
  })

  test('a file is refused as a log directory', async () => {
    const { code, stderr } = await runGoethe(['topics', '--data', file])
    expect(code).toBe(3)
    expect(stderr).toBe(`goethe: ${file} is a file, but a log must be a directory\n`)
  })

  test('a failed backup leaves no file behind', async () => {
    const { code } = await goethe(['backup', join(folder, 'none', 'backup')])
    expect(code).not.toBe(0)
    expect(await readdir(folder)).toEqual(['commits.ndjson.gz'])
  })
})

function goethe(args: readonly string[], options: RunOptions = {}) {
  return runGoethe(args, { ...options, environment: { GOETHE_DATA: data } })
}

async function json(...args: string[]): Promise<Record<string, unknown>[]> {
  return jsonLines((await goethe(args)).stdout)
}
