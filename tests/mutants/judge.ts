import { type Failure, type Selection, firstFailure } from './first-failure.js'
import type { Mutant } from './mutant.js'
import { testFilesIn, testsAround } from './test-files.js'
import type { WorkingCopy } from './working-copy.js'

export type Verdict =
  | { readonly kind: 'noticed'; readonly by: Failure; readonly isNamed: boolean }
  | { readonly kind: 'missed' }
  | { readonly kind: 'error'; readonly reason: string }

/** Which tests run if the named ones miss a mutant. */
export type Search = 'package' | 'all' | undefined

/** Finds out whether a test notices a mutant: it must fail with the bug, and pass without it. */
export class Judge {
  readonly #copy: WorkingCopy
  readonly #search: Search
  readonly #files: readonly string[]
  /** The results without a bug, by selection. */
  readonly #soundRuns = new Map<string, Promise<Failure | undefined>>()

  constructor(copy: WorkingCopy, search: Search) {
    this.#copy = copy
    this.#search = search
    this.#files = testFilesIn(copy.path)
  }

  /**
   * Runs the named tests of many mutants together, without a bug, because most take less time than the start of
   * vitest. If that fails, each file gets its own run later.
   */
  async prepare(mutants: readonly Mutant[]): Promise<void> {
    for (const isTitled of [false, true]) {
      const group = mutants.filter(({ title }) => (title !== undefined) === isTitled)
      const selection = selectionOf(group)
      if (selection.files.length < 2) continue
      const failure = await firstFailure(this.#copy, selection).catch((error: Error) => error)
      if (failure !== undefined) continue
      for (const { files, titles } of group.map((mutant) => selectionOf([mutant]))) {
        for (const file of files) {
          this.#soundRuns.set(keyOf({ files: [file], titles }), Promise.resolve(undefined))
        }
      }
    }
  }

  async judge(mutant: Mutant): Promise<Verdict> {
    try {
      const unknown = mutant.tests.find((file) => !this.#files.includes(file))
      if (unknown !== undefined) throw new Error(`The checkout has no test file ${unknown}`)
      const named = selectionOf([mutant])
      const by = named.files.length > 0 ? await this.#noticedBy(mutant, named) : undefined
      if (by !== undefined) return { kind: 'noticed', by, isNamed: true }
      const groups = this.#search ? testsAround(mutant.file, this.#files, this.#search) : []
      for (const files of groups) {
        const other = await this.#noticedBy(mutant, { files })
        if (other !== undefined) return { kind: 'noticed', by: other, isNamed: false }
      }
      return { kind: 'missed' }
    } catch (error) {
      return { kind: 'error', reason: (error as Error).message }
    }
  }

  async #noticedBy(mutant: Mutant, selection: Selection): Promise<Failure | undefined> {
    const failure = await this.#copy.with([mutant], () => firstFailure(this.#copy, selection))
    // Only the file that has failed must prove that it passes without the bug.
    if (failure !== undefined) await this.#assertSound({ ...selection, files: [failure.file] })
    return failure
  }

  async #assertSound(selection: Selection): Promise<void> {
    const key = keyOf(selection)
    if (!this.#soundRuns.has(key)) this.#soundRuns.set(key, firstFailure(this.#copy, selection))
    const failure = await this.#soundRuns.get(key)
    if (failure === undefined) return
    const { file, title, message } = failure
    throw new Error(`A test fails without the mutant: ${file}: ${title}: ${message}`)
  }
}

function selectionOf(mutants: readonly Mutant[]): Selection {
  const files = [...new Set(mutants.flatMap(({ tests }) => tests))]
  const titles = mutants.flatMap(({ title }) => title ?? [])
  return { files, titles: titles.length > 0 ? titles : undefined }
}

function keyOf({ files, titles }: Selection): string {
  return JSON.stringify([files, titles])
}
