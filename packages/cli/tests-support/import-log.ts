/** The setup that the tests of `goethe import` and `goethe append` share. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeEach } from 'vitest'
import { jsonLines, runGoethe } from './run-goethe.js'
import { temporaryFolder } from './temporary-folder.js'

export const wordsOf = (line: string): string[] => line.split(' ').filter(Boolean)

/** Gives each test of a file a folder with a new log. A test may set `place` to the options of another log. */
export function importLog() {
  const setup = {
    folder: '',
    place: [] as string[],
    goethe: (line: string | readonly string[], input = '') =>
      runGoethe([...(typeof line === 'string' ? wordsOf(line) : line), ...setup.place], { input }),
    /** Returns one field of each event. */
    stored: async (field: string) =>
      jsonLines((await setup.goethe('read *')).stdout).map((event) => String(event[field])),
    fileOf: async (lines: readonly string[], name = 'a.csv'): Promise<string> => {
      await writeFile(join(setup.folder, name), `${lines.join('\n')}\n`)
      return join(setup.folder, name)
    },
  }
  beforeEach(async () => {
    const { folder, remove } = await temporaryFolder()
    setup.folder = folder
    setup.place = ['--data', join(folder, 'log')]
    return remove
  })
  return setup
}
