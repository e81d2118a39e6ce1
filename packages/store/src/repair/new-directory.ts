/**
 * The directory of the new log. A repair works in a folder within it, and moves the log up at the end. Until
 * then, a file CURRENT that names no MANIFEST keeps every program from opening or creating a database there.
 */
import { mkdir, open, readdir, realpath, rename, rm, stat } from 'node:fs/promises'
import { basename, dirname, join, resolve, sep } from 'node:path'
import { GoetheError } from '@goethe/core'
import { checkNotUnfinished, isAnybodys, unfinishedRepair } from '../data-directory.js'
import { syncDirectory, unlessMissing } from '../files.js'

export class NewDirectory {
  readonly #path: string

  private constructor(path: string) {
    this.#path = path
  }

  /** Rejects with GOETHE_INVALID_STORE unless the directory is empty or new, and outside of the original. */
  static async create(path: string, original: string): Promise<NewDirectory> {
    if (join(await realPathOf(path), sep).startsWith(join(await realpath(original), sep))) {
      throw invalid(`The directory ${path} is within the damaged one: use another directory`)
    }
    await checkNotUnfinished(path)
    // The copy must not be open to more users than the original.
    await mkdir(path, { recursive: true, mode: ((await stat(original)).mode & 0o777) | 0o700 })
    if (!(await readdir(path)).every(isAnybodys)) {
      throw invalid(`The directory ${path} is not empty: use an empty or new directory`)
    }
    await syncPath(join(path, 'CURRENT'), 'wx')
    await mkdir(join(path, unfinishedRepair))
    await syncDirectory(path)
    return new NewDirectory(path)
  }

  /** Where the log is until `finish`. */
  get log(): string {
    return this.temporary('log')
  }

  temporary(name: string): string {
    return join(this.#path, unfinishedRepair, name)
  }

  /** All databases must be closed. Resolves when the new log would survive a loss of power. */
  async finish(): Promise<void> {
    const path = this.#path
    for (const entry of await readdir(this.log, { withFileTypes: true })) {
      const from = join(this.log, entry.name)
      if (entry.isFile()) await syncPath(from, 'r+')
      await rename(from, join(path, entry.name === 'CURRENT' ? 'CURRENT.new' : entry.name))
    }
    // The temporary databases have deleted data, so they go first.
    await rm(join(path, unfinishedRepair), { recursive: true })
    await syncDirectory(path)
    await rename(join(path, 'CURRENT.new'), join(path, 'CURRENT'))
    await syncDirectory(path)
    await syncDirectory(dirname(resolve(path)))
  }

  /** Removes what a failed repair has written before `finish`. */
  async discard(): Promise<void> {
    await rm(join(this.#path, unfinishedRepair), { recursive: true, force: true })
    await rm(join(this.#path, 'CURRENT'), { force: true })
  }
}

async function syncPath(path: string, flags: string): Promise<void> {
  const handle = await open(path, flags)
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}

/** Resolves the links in a path whose end may not exist. */
async function realPathOf(path: string): Promise<string> {
  const whole = resolve(path)
  if (dirname(whole) === whole) return whole
  return (
    (await unlessMissing(realpath(whole))) ??
    join(await realPathOf(dirname(whole)), basename(whole))
  )
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_STORE', message)
}
