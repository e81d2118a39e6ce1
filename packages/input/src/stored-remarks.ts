/** Accounts for the fences and comments that become events: it names the first of each kind, and counts the others. */
import { type Remark, possibleRemarkOf, remarkOf } from './remarks.js'

export class StoredRemarks {
  readonly #tell: (remark: Remark, place: string) => void
  readonly #told = new Set<Remark>()
  /** The place of the first line such as `#2,Anna`, which may also be data. */
  #firstDoubtful: string | undefined
  #doubtful = 0
  #clear = 0
  #hasOtherData = false

  constructor(tell: (remark: Remark, place: string) => void) {
    this.#tell = tell
  }

  /** Returns false if the text is no remark. */
  take(text: string, place: string): boolean {
    const remark = possibleRemarkOf(text)
    if (remark === undefined) return false
    if (remarkOf(text) !== undefined) {
      this.#clear++
      if (!this.#told.has(remark)) this.#tell(remark, place)
      this.#told.add(remark)
    } else if (this.#doubtful++ === 0) {
      this.#firstDoubtful = place
      if (this.#hasOtherData) this.#tell(remark, place)
    }
    return true
  }

  /** The input has data of another form, so lines such as `#2,Anna` count as comments. */
  takeOtherData(): void {
    if (this.#hasOtherData) return
    this.#hasOtherData = true
    if (this.#firstDoubtful !== undefined) this.#tell('a comment', this.#firstDoubtful)
  }

  /** The note about the remarks that `tell` did not get, if there are any. */
  summary(name: string): string[] {
    const doubtful = this.#hasOtherData ? Math.max(this.#doubtful - 1, 0) : 0
    const count = this.#clear - this.#told.size + doubtful
    if (count === 0) return []
    return [`Further fences or comments of ${name} that are read as events: ${count}`]
  }
}
