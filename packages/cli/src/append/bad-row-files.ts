/**
 * Writes the rows that --skip-bad-rows leaves out, so that the user can correct and import them. A file has one header,
 * so the rows of a table with another header go into a further file, such as `bad-2.csv`.
 */
import { type Stats, fstatSync, statSync } from 'node:fs'
import { extname } from 'node:path'
import type { BadRow, WrittenTable } from '@goethe/input'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { type OnCopy, RewrittenFile } from './rewritten-file.js'

export interface BadRowFile {
  readonly path: string
  /** Undefined for lines and JSON, which the file has as lines. */
  readonly table: WrittenTable | undefined
}

export interface FileRules {
  /** The command's inputs: their paths, or the descriptor of standard input. */
  readonly inputs: readonly (string | number)[]
  /** True if the command continues an earlier one. It reads all bad rows again, so it writes that command's files again. */
  readonly isContinued: boolean
}

/** Throws if writing the file could destroy an input, or rows that the user has corrected. */
export function checkBadRowsFile(path: string, { inputs, isContinued }: FileRules): void {
  const refuse = (fault: string, advice: string): never => {
    throw new Failure(`--bad-rows-file cannot write ${path}: ${fault}`, {
      advice,
      exitCode: exitCode.wrongUsage,
    })
  }
  if (path === '-') refuse('standard output has the result', 'Pass the name of a file')
  const found = statsOf(path)
  if (!found?.isFile()) return
  if (inputs.map(statsOf).some((input) => input?.ino === found.ino && input.dev === found.dev)) {
    refuse('it is an input of this command', 'Pass another name')
  }
  if (found.size > 0 && !isContinued) refuse('the file exists', 'Remove it, or pass another name')
}

function statsOf(file: string | number): Stats | undefined {
  try {
    return typeof file === 'number' ? fstatSync(file) : statSync(file)
  } catch {
    // Opening the file reports that error.
    return undefined
  }
}

export class BadRowFiles {
  readonly #rules: FileRules
  readonly #onCopy: OnCopy
  /** The files that have rows, by the delimiter and the header of those rows. */
  readonly #used = new Map<string, { file: RewrittenFile; table: WrittenTable | undefined }>()
  readonly #opened: RewrittenFile[] = []
  readonly #first: RewrittenFile

  /** It opens the first file at once, so that a wrong path stops the command before it stores anything. */
  constructor(path: string, rules: FileRules, onCopy: OnCopy) {
    this.#rules = rules
    this.#onCopy = onCopy
    this.#first = this.#open(path)
  }

  get files(): BadRowFile[] {
    return [...this.#used.values()].map(({ file, table }) => ({ path: file.path, table }))
  }

  /** The write is synchronous, so the row is in the file before any later row is in the log. */
  write({ payload, row }: BadRow): void {
    const table = row?.table
    const header = table?.header === undefined ? '' : lineOf(table.header)
    const key = (table?.delimiter ?? '') + header
    const file = this.#used.get(key)?.file ?? this.#begin(key, table, header)
    file.write(
      row === undefined
        ? Buffer.concat([payload!, Buffer.from('\n')])
        : Buffer.from(lineOf(row.toBytes())),
    )
  }

  /** Call this after the last row of the input. */
  finish(): void {
    for (const file of this.#opened) file.finish()
  }

  /** Empties the files of a command that has stored nothing, so that it can run again. */
  discard(): void {
    if (this.#rules.isContinued) return
    for (const file of this.#opened) file.discard()
  }

  close(): void {
    for (const file of this.#opened) file.close()
  }

  #begin(key: string, table: WrittenTable | undefined, header: string): RewrittenFile {
    const number = this.#used.size + 1
    const { path } = this.#first
    const extension = extname(path)
    const stem = path.slice(0, path.length - extension.length)
    const file = number === 1 ? this.#first : this.#open(`${stem}-${number}${extension}`)
    this.#used.set(key, { file, table })
    file.write(Buffer.from(header))
    return file
  }

  #open(path: string): RewrittenFile {
    checkBadRowsFile(path, this.#rules)
    const file = new RewrittenFile(path, this.#onCopy)
    this.#opened.push(file)
    return file
  }
}

function lineOf(bytes: Uint8Array): string {
  return `${String(bytes).replace(/\r{0,2}\n$|\r$/, '')}\n`
}
