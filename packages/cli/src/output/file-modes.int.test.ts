import { chmodSync, chownSync, mkdirSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { openBucketLog } from '@goethe/bucket'
// The owner of a shared directory would load this within the deadline of a call.
import '@goethe/server'
import { openSharedLog } from '@goethe/shared'
import { openLog } from '@goethe/store'
import { beforeEach, describe, expect, test } from 'vitest'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

describe.runIf(process.platform !== 'win32')('the modes of files', () => {
  let folder: string

  const at = (...names: string[]): string => join(folder, ...names)
  const modeOf = (...names: string[]): number => statSync(at(...names)).mode & 0o7777

  /** A word such as `@log` is a path in the folder of the test. */
  async function goethe(line: string, input = ''): Promise<void> {
    const args = line.split(' ').map((word) => (word.startsWith('@') ? at(word.slice(1)) : word))
    const { code, stderr } = await runGoethe(args, {
      input,
      environment: { GOETHE_DATA: at('log') },
    })
    if (code !== 0) throw new Error(stderr)
  }

  beforeEach(async () => {
    const temporary = await temporaryFolder()
    folder = temporary.folder
    await goethe('append orders Faust')
    return temporary.remove
  })

  test('other users can read nothing that is new, and the umask decides about the group', async () => {
    await goethe('backup @backups/')
    await goethe('backup @backup')
    await goethe('export -o @export')
    await goethe('restore @backup --data @restored')
    await goethe('repair --to @repaired')
    await goethe('append plays --type-field type --bad-rows-file @bad', '{"type":"Added"}\nGötz\n')
    await (await openSharedLog(at('shared'))).close()
    const bucket = pathToFileURL(at('bucket')).href
    await (await openBucketLog(at('copied'), { bucket })).close()
    await goethe(`restore ${bucket} --data @from-bucket`)
    mkdirSync(at('usual'))
    const allowed = modeOf('usual') & 0o770
    for (const name of [
      'log',
      'backups',
      'restored',
      'repaired',
      'shared',
      'bucket',
      'copied',
      'from-bucket',
    ])
      expect([name, modeOf(name)]).toEqual([name, allowed])
    for (const name of ['backup', 'export', 'bad', join('backups', readdirSync(at('backups'))[0]!)])
      expect([name, modeOf(name)]).toEqual([name, allowed & 0o660])
  })

  test.for([
    ['755', '750'],
    ['2775', '2770'],
    ['777', '777'],
  ])('an empty directory with mode %s has mode %s when it gets a log', async ([before, after]) => {
    for (const name of ['new', 'repaired']) {
      mkdirSync(at(name))
      chmodSync(at(name), before!)
    }
    await (await openLog(at('new'))).close()
    await goethe('repair --to @repaired')
    expect([modeOf('new').toString(8), modeOf('repaired').toString(8)]).toEqual([after, after])
  })

  test('an existing log keeps its mode', async () => {
    chmodSync(at('log'), 0o755)
    await goethe('append orders Egmont')
    expect(modeOf('log')).toBe(0o755)
  })

  test.for(['backup', 'export -o'])(
    '%s keeps the mode of the file that it replaces',
    async (line) => {
      await goethe(`${line} @file`)
      for (const mode of [0o600, 0o664]) {
        chmodSync(at('file'), mode)
        await goethe(`${line} @file`)
        expect(modeOf('file')).toBe(mode)
      }
    },
  )

  test.runIf(process.geteuid?.() === 0)(
    'a replaced file passes on its group, unless it belongs to another user',
    async () => {
      await goethe('backup @file')
      chmodSync(at('file'), 0o644)
      chownSync(at('file'), 0, 65534)
      await goethe('backup @file')
      expect([statSync(at('file')).gid, modeOf('file')]).toEqual([65534, 0o644])
      chownSync(at('file'), 65534, 65534)
      await goethe('backup @file')
      expect(modeOf('file')).toBe(0o600)
    },
  )
})
