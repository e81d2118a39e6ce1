/** Finds the fences and comments that fit a table, and so become its rows. */
import { type Remark, possibleRemarkOf, remarkOf } from './remarks.js'

export class RowRemarks {
  readonly #tell: (remark: Remark, place: string) => void
  readonly #told = new Set<Remark | 'doubtful'>()
  /** The place of the first row such as `#2,Anna`. It is data if all rows begin like comments. */
  #doubtful: string | undefined
  #hasPlainRow = false

  /** `tell` gets the first row of each kind. */
  constructor(tell: (remark: Remark, place: string) => void) {
    this.#tell = tell
  }

  take(firstCell: string, place: string): void {
    const remark = possibleRemarkOf(firstCell)
    if (remark === undefined) this.#hasPlainRow = true
    else if (remarkOf(firstCell) === undefined) this.#doubtful ??= place
    else this.#tellOnce(remark, place)
    if (this.#hasPlainRow && this.#doubtful !== undefined)
      this.#tellOnce('doubtful', this.#doubtful)
  }

  #tellOnce(kind: Remark | 'doubtful', place: string): void {
    if (this.#told.has(kind)) return
    this.#told.add(kind)
    this.#tell(kind === 'doubtful' ? 'a comment' : kind, place)
  }
}
