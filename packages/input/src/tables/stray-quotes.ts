/** Refuses the rows in which a quotation mark of the text would be taken for quoting. */
import { InputError } from '../input-error.js'
import type { InputFormat } from '../input-format.js'
import { delimiterOption, quoteAdvice } from './table-advice.js'
import type { Row, RowSyntax } from './table-rows.js'

export class StrayQuotes {
  readonly #name: string
  readonly #syntax: RowSyntax
  /** False if the table may be one of those that never quote, as many with tabs do. */
  readonly #isTrusted: boolean
  /** The first line with a value that is quoted without need, and the first with a mark in an unquoted value. */
  #quotedLine: number | undefined
  #bareLine: number | undefined

  constructor(name: string, syntax: RowSyntax, format: InputFormat) {
    this.#name = name
    this.#syntax = syntax
    this.#isTrusted = format === 'csv' || ',;'.includes(syntax.delimiter) || !!syntax.literalQuotes
  }

  /** The parser lets text follow a closing quotation mark. In a value of several lines, two stray marks would join rows. */
  checkEnds({ record, raw }: Row, line: number): void {
    const { lineEnd } = this.#syntax
    let at = 0
    for (const value of record) {
      if (!value.includes('\n') && !value.includes(lineEnd)) continue
      const lastLine = line + value.split(lineEnd).length - 1
      // White space beside the marks is a part of the value.
      const quoted = value.trim().replaceAll('"', '""')
      at = raw.indexOf(quoted, at)
      if (at === -1) {
        throw new InputError(
          `Line ${line} of ${this.#name} opens a quotation mark that closes in the middle of a value in line ${lastLine}`,
          {
            advice: `Put each value that has a quotation mark into quotation marks, and double the marks within it. ${quoteAdvice}`,
          },
        )
      }
      at += quoted.length
      line = lastLine
    }
  }

  /** Throws at the signs of a table that never quotes. A program that quotes a value would quote each one with a mark. */
  checkQuoting(row: Row, line: number, columns: number): void {
    if (this.#isTrusted || !row.raw.includes('"')) return
    const lines = this.#linesOf(row.raw)
    if (this.joinsRows(row, columns)) {
      const fault = `opens a quotation mark that joins ${lines.length} lines, although each looks like a row`
      throw new InputError(`Line ${line} of ${this.#name} ${fault}`, { advice: this.#advice })
    }
    if (lines.length > 1 || lines[0]!.length !== columns) return
    if (lines[0]!.some((cell) => /^\s*"[^"]+"\s*$/.test(cell))) this.#quotedLine ??= line
    if (lines[0]!.some((cell) => /^\s*[^\s"][^"]*"/.test(cell))) this.#bareLine ??= line
    if (this.#quotedLine === undefined || this.#bareLine === undefined) return
    throw new InputError(
      `Line ${this.#quotedLine} of ${this.#name} loses the quotation marks around a value, although line ${this.#bareLine} has a mark in an unquoted value`,
      { advice: this.#advice, concernsAllRows: true, removesEarlierLines: this.#quotedLine < line },
    )
  }

  /** Whether a row has several lines, each of which could be a row of its own. */
  joinsRows({ raw }: Row, columns: number): boolean {
    const lines = this.#linesOf(raw)
    return columns > 1 && lines.length > 1 && lines.every((cells) => cells.length === columns)
  }

  /** Whether the first and the last line of a row both have enough delimiters to be rows of their own. */
  mayJoinRows({ raw }: Row, columns: number): boolean {
    const lines = this.#linesOf(raw)
    return lines[0]!.length >= columns && lines.at(-1)!.length >= columns
  }

  /** Proposes --literal-quotes if the row's first line would then have a value for each column. */
  adviceOn({ raw }: Row, columns: number): string {
    const cells = this.#linesOf(raw)[0]!
    const isOpen = cells.some((cell) => /^\s*"[^"]*$/.test(cell))
    return isOpen && cells.length === columns ? quoteAdvice : ''
  }

  get #advice(): string {
    const option = delimiterOption(this.#syntax.delimiter)
    return `${quoteAdvice} ${option}. If it does quote them, pass --format csv ${option}`
  }

  /** Splits a row as if it had no quoting. */
  #linesOf(raw: string): string[][] {
    const lines = raw.split(/[\r\n]+/).filter((line) => line !== '')
    return lines.map((line) => line.split(this.#syntax.delimiter))
  }
}
