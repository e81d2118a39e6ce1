/**
 * Notices a table that loses the quotation marks around a value, although another value has a bare mark. A program that
 * quotes its values would have quoted that one too, so the lost marks probably belong to the text.
 */
import type { Row } from './table-rows.js'

export class RemovedQuotes {
  readonly #delimiter: string
  /** The place of the first row of each kind. */
  #removed: string | undefined
  #bare: string | undefined

  constructor(delimiter: string) {
    this.#delimiter = delimiter
  }

  /** Returns what is wrong, once, with the row that completes the evidence. */
  take(row: Row, place: string): string | undefined {
    if (!this.#mayShowMore(row)) return undefined
    const text = row.raw
    let at = 0
    for (const value of row.record) {
      const quoted = `"${value.replaceAll('"', '""')}"`
      // The values of a table with spaces after its delimiters have lost those spaces.
      while (text[at] !== this.#delimiter && (text[at] === ' ' || text[at] === '\t')) {
        if (text.startsWith(value, at) && value !== '') break
        at++
      }
      const isQuoted = text.startsWith(quoted, at)
      if (!isQuoted && value.includes('"')) this.#bare ??= place
      if (isQuoted && !this.#needsQuotes(value)) this.#removed ??= place
      at = text.indexOf(this.#delimiter, at + (isQuoted ? quoted : value).length)
      at += this.#delimiter.length
    }
    if (this.#removed === undefined || this.#bare === undefined) return undefined
    const other = this.#bare === this.#removed ? 'it also' : this.#bare.replace('Line', 'line')
    return `${this.#removed} loses the quotation marks around a value, although ${other} has a mark in an unquoted value`
  }

  #mayShowMore({ raw, record }: Row): boolean {
    if (this.#removed === undefined) return raw.includes('"')
    return this.#bare === undefined && record.some((value) => value.includes('"'))
  }

  /** Without its marks, such a value would not fit the table. One of several lines may be joined rows. */
  #needsQuotes(value: string): boolean {
    return value.includes(this.#delimiter) && !/[\r\n]/.test(value)
  }
}
