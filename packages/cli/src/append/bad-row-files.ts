/**
 * Writes the rows that --skip-bad-rows leaves out, so that the user can correct and import them. A file has one header,
 * so the rows of a table with another header go into a further file, such as `bad-2.csv`.
 */
import {
  type Stats,
  closeSync,
  constants,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { extname } from 'node:path'
import type { InputRecord, WrittenRow, WrittenTable } from '@goethe/input'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'

export type BadRow = Partial<Pick<InputRecord, 'payload' | 'row'>>

export interface BadRowFile {
  readonly path: string
  /** Undefined for lines and JSON, which the file has as lines. */
  readonly table: WrittenTable | undefined
}

export interface FileRules {
  /** The command's inputs: their paths, or the descriptor of standard input. */
  readonly inputs: readonly (string | number)[]
  /** True if the command continues an earlier one. It reads all bad rows again, so it replaces that command's files. */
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
  readonly #path: string
  readonly #rules: FileRules
  /** The files that have rows, by the delimiter and the header of those rows. */
  readonly #used = new Map<string, BadRowFile & { readonly descriptor: number }>()
  readonly #first: number

  /** It opens the first file at once, so that a wrong path stops the command before it stores anything. */
  constructor(path: string, rules: FileRules) {
    this.#path = path
    this.#rules = rules
    this.#first = this.#open(path)
  }

  get files(): BadRowFile[] {
    return [...this.#used.values()]
  }

  /** The write is synchronous, so the row is in the file before any later row is in the log. */
  write({ payload, row }: BadRow): void {
    const table = row?.table
    const header = table?.header === undefined ? '' : lineOf(table.header)
    const key = (table?.delimiter ?? '') + header
    const file = this.#used.get(key) ?? this.#begin(key, table, header)
    const line =
      row === undefined ? Buffer.concat([payload!, Buffer.from('\n')]) : lineOf(row.bytes)
    writing(file.path, () => writeFileSync(file.descriptor, line))
  }

  /** Call this after the last row of the input. */
  finish(): void {
    if (this.#used.size === 0) writing(this.#path, () => empty(this.#first))
    for (const { path, descriptor } of this.#used.values()) {
      if (fstatSync(descriptor).isFile()) writing(path, () => fsyncSync(descriptor))
    }
  }

  /** Empties the files of a command that has stored nothing, so that it can run again. */
  discard(): void {
    if (this.#rules.isContinued) return
    for (const { path, descriptor } of this.#used.values()) writing(path, () => empty(descriptor))
  }

  close(): void {
    const others = [...this.#used.values()].slice(1).map(({ descriptor }) => descriptor)
    for (const descriptor of [this.#first, ...others]) closeSync(descriptor)
  }

  #begin(
    key: string,
    table: WrittenTable | undefined,
    header: string,
  ): BadRowFile & { descriptor: number } {
    const number = this.#used.size + 1
    const extension = extname(this.#path)
    const stem = this.#path.slice(0, this.#path.length - extension.length)
    const path = number === 1 ? this.#path : `${stem}-${number}${extension}`
    const file = { path, table, descriptor: number === 1 ? this.#first : this.#open(path) }
    this.#used.set(key, file)
    writing(path, () => {
      empty(file.descriptor)
      writeFileSync(file.descriptor, header)
    })
    return file
  }

  /** The file keeps its content until a row replaces it, because the command may fail before that. */
  #open(path: string): number {
    checkBadRowsFile(path, this.#rules)
    return writing(path, () => openSync(path, constants.O_WRONLY | constants.O_CREAT))
  }
}

function lineOf(bytes: WrittenRow['bytes']): string {
  return `${String(bytes).replace(/\r{0,2}\n$|\r$/, '')}\n`
}

function empty(descriptor: number): void {
  if (fstatSync(descriptor).isFile()) ftruncateSync(descriptor)
}

function writing<Result>(path: string, write: () => Result): Result {
  try {
    return write()
  } catch (cause) {
    throw new Failure(`--bad-rows-file cannot write ${path}: ${(cause as Error).message}`, {
      cause,
    })
  }
}
