/**
 * A copy of the checkout in a temporary folder. Only the copy gets bugs, so a kill leaves none behind, and the
 * developer can go on working. A run hands its copy to the next one, which then need not install and build again.
 */
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { root, run } from '../../scripts/support/run.ts'
import { cacheFolder, filesIn } from '../../scripts/support/unless-done.ts'
import { type Mutant, mutate } from './mutant.js'

/** Has the path of a copy that no run uses. */
const spareNote = join(cacheFolder, 'mutants-copy')

export class WorkingCopy {
  readonly path: string = takeSpare() ?? newFolder()

  /** Makes the copy equal to the checkout, with the changes that are not committed, and installs it. */
  async update(): Promise<void> {
    const listed = await run('git', [
      'ls-files',
      '-z',
      '--cached',
      '--others',
      '--exclude-standard',
    ])
    const files = new Set(listed.split('\0').filter((file) => file && existsSync(join(root, file))))
    for (const path of filesIn(this.path)) {
      if (!files.has(relative(this.path, path).replaceAll('\\', '/'))) rmSync(path)
    }
    for (const file of files) {
      mkdirSync(dirname(join(this.path, file)), { recursive: true })
      copyFileSync(join(root, file), join(this.path, file))
    }
    await this.#setUp('setUpTools')
  }

  /** Builds the packages whose sources have changed. */
  build(): Promise<void> {
    return this.#setUp('setUp')
  }

  read(file: string): string {
    return readFileSync(join(this.path, file), 'utf8')
  }

  /** Does some work while the copy has these bugs, each in another file. */
  async with<Result>(mutants: readonly Mutant[], work: () => Promise<Result>): Promise<Result> {
    const originals = mutants.map((mutant) => ({ mutant, source: this.read(mutant.file) }))
    try {
      for (const { mutant, source } of originals) {
        writeFileSync(join(this.path, mutant.file), mutate(source, mutant))
      }
      return await work()
    } finally {
      for (const { mutant, source } of originals) {
        writeFileSync(join(this.path, mutant.file), source)
      }
    }
  }

  /** Leaves the copy to the next run, or removes it if another run has left one. */
  release(): void {
    try {
      writeFileSync(spareNote, this.path, { flag: 'wx' })
    } catch {
      rmSync(this.path, { recursive: true, force: true })
    }
  }

  async #setUp(step: 'setUp' | 'setUpTools'): Promise<void> {
    const program = `
      const reports = [await (await import('./scripts/build/set-up.ts')).${step}()].flat()
      process.exit(reports.every(({ result }) => result === 'ok') ? 0 : 1)`
    await run(process.execPath, ['--input-type=module', '--eval', program], { cwd: this.path })
  }
}

function takeSpare(): string | undefined {
  const taken = `${spareNote}.${process.pid}`
  try {
    // Only one of two runs can rename the note.
    renameSync(spareNote, taken)
  } catch {
    return undefined
  }
  const path = readFileSync(taken, 'utf8')
  rmSync(taken)
  // An update removes files, so the note must not lead to any other folder.
  return path.startsWith(folderPrefix()) && existsSync(path) ? path : undefined
}

function newFolder(): string {
  const path = mkdtempSync(folderPrefix())
  // Some tests run the code as another user.
  chmodSync(path, 0o755)
  return path
}

function folderPrefix(): string {
  return join(tmpdir(), 'goethe-mutants-')
}
