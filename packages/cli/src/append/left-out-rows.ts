/**
 * Accounts for the rows that --skip-bad-rows leaves out. The choice never depends on the log's events, so a command that
 * continues an interrupted one leaves out the same rows.
 */
import { formatCount, plural } from '@goethe/core/internal/text'
import type { BadRow, InputError, InputEvent } from '@goethe/input'
import { Failure } from '../output/failure.js'
import type { Output } from '../output/output.js'
import { escapeControls } from '../output/payload.js'
import type { BadRowFiles } from './bad-row-files.js'
import type { RefusedRows } from './refused-rows.js'

export const listedRowsMax = 20

/**
 * Throws unless the stored part of the input has the bad rows that --left-out names. --skip goes by position, so it would
 * pass over a row that has become good, and could store another row twice.
 */
export function checkLeftOut(expected: number | undefined, rows: LeftOutRows | undefined): void {
  const found = rows?.count ?? 0
  if (expected === undefined || expected === found) return
  throw new Failure(
    `The earlier command left out ${plural(expected, 'bad row')}, but that part of the input now has ${formatCount(found)}, so --skip would lose or repeat rows`,
    {
      advice:
        'Use the rows and the options of that command, and add the corrected rows separately. Or remove all stored rows from the input, and leave out --skip and --left-out',
    },
  )
}

export class LeftOutRows {
  count = 0
  readonly files: BadRowFiles | undefined
  readonly #notes: Output
  readonly #refused: RefusedRows
  readonly #counts = new Map<string, number>()
  /** The advice that was already printed, each as its fault followed by the options that it names. */
  readonly #printedAdvice = new Set<string>()
  #goodCount = 0

  constructor(notes: Output, refused: RefusedRows, files: BadRowFiles | undefined) {
    this.#notes = notes
    this.#refused = refused
    this.files = files
  }

  /** Takes each event of the input. Throws if the log would refuse it. */
  check(event: InputEvent, place: string): void {
    const refusal = this.#refused.check(event, place)
    if (refusal !== undefined) throw refusal
    this.#goodCount++
  }

  /**
   * Counts a bad row. The first rows are printed at once, because a pipe may never end. A row's advice is printed only
   * if it names other options than the earlier advice for its fault.
   */
  add(error: InputError, row: BadRow): void {
    this.files?.write(row)
    const fault = error.rowFault ?? 'another fault'
    const before = this.#counts.get(fault) ?? 0
    this.#counts.set(fault, before + 1)
    const isListed = ++this.count <= listedRowsMax || before === 0
    // Advice can be slow to find, so later rows are asked for it only when their fault's count is a power of two.
    const advice = isListed || (before & (before - 1)) === 0 ? error.advice : undefined
    const adviceKey = `${fault} ${advice?.match(/--[\w-]+(?: '[^']*')?/g)?.join() ?? ''}`
    const isNewAdvice = advice !== undefined && !this.#printedAdvice.has(adviceKey)
    if (isNewAdvice) this.#printedAdvice.add(adviceKey)
    if (isListed || isNewAdvice) {
      const lines = [`Left out: ${error.message}`, ...(isNewAdvice ? [`          ${advice}`] : [])]
      void this.#notes.lines(lines.map(escapeControls))
    }
    if (this.count === listedRowsMax + 1) {
      void this.#notes.line('Further bad rows are only counted, unless they have a new fault')
    }
  }

  /** Call this after the last row. */
  end(): void {
    this.files?.finish()
    if (this.count === 0 || this.#goodCount > 0) return
    throw new Failure('No row of the input is good, so nothing is stored', {
      advice: 'Check the options against the faults above',
    })
  }

  /** Says how many rows are left out so far, and why. */
  get summary(): string[] {
    if (this.count === 0) return []
    const rows = plural(this.count + this.#goodCount, 'row')
    const faults = [...this.#counts].map(([fault, count]) => `${formatCount(count)} with ${fault}`)
    return [
      `--skip-bad-rows has left out ${formatCount(this.count)} of ${rows}: ${faults.join(', ')}`,
    ]
  }
}
