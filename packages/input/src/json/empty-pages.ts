/** Decides about the JSON documents that lack the array of --array-field, such as the empty pages of an API. */
import { InputError } from '../input-error.js'

/** What the reader has found in a document. */
export interface Page {
  readonly line: number
  hasArray: boolean
  /** The paths of the first values that the reader has passed over. */
  readonly fields: string[]
  /** The path of a null in place of the array, or of an object around it. */
  nullPath?: string
  /** The path of any other value there. It may hold events, so the page is not empty. */
  otherPath?: string
}

const pathAdvice = 'Pass the path of the array to --array-field, such as data.items'

export class EmptyPages {
  readonly #name: string
  readonly #path: string
  readonly #isAllowed: boolean
  /** Whether a page has shown that the path is right. */
  #knowsPath: boolean
  #count = 0
  #first: Page | undefined

  constructor(name: string, path: string, isAllowed: boolean, knowsPath: boolean) {
    this.#name = name
    this.#path = path
    this.#isAllowed = isAllowed
    this.#knowsPath = knowsPath
  }

  /** The notes about the empty pages so far. */
  get summary(): string[] {
    if (this.#first === undefined) return []
    const others = this.#count > 1 ? `. Further such objects: ${this.#count - 1}` : ''
    const fields = this.#first.nullPath === undefined ? fieldsOf(this.#first) : ''
    const doubt = this.#knowsPath ? '' : '. No object there has that array, so check its path'
    return [
      `${this.#faultOf(this.#first)}. The object counts as an empty page${fields && `. ${fields}`}${others}${doubt}`,
    ]
  }

  /** Takes each document at its end. */
  take(page: Page): void {
    this.#knowsPath ||= page.hasArray || page.nullPath === this.#path
    if (page.hasArray) return
    if (!this.#isAllowed || page.otherPath !== undefined) {
      throw new InputError(this.#faultOf(page), { advice: this.#adviceOn(page) })
    }
    this.#count++
    this.#first ??= page
  }

  #faultOf({ line, nullPath, otherPath }: Page): string {
    const start = `The object in line ${line} of ${this.#name} has no array '${this.#path}'`
    if (otherPath !== undefined)
      return `${start}: its field '${otherPath}' has another kind of value`
    return nullPath === undefined ? start : `${start}: its field '${nullPath}' is null`
  }

  #adviceOn(page: Page): string {
    const empty = 'To take such objects as empty pages, pass --allow-missing-array'
    const isEmpty = page.otherPath === undefined
    if (isEmpty && page.nullPath !== undefined) return empty
    const path = `${pathAdvice}. If the events are in no inner array, leave out that option`
    const advice = isEmpty
      ? [!this.#knowsPath && path, empty]
      : [this.#knowsPath ? 'Correct it' : path]
    return [fieldsOf(page), ...advice].filter(Boolean).join('. ')
  }
}

function fieldsOf({ fields }: Page): string {
  return fields.length === 0
    ? ''
    : `Its fields are ${fields.join(', ').replaceAll(/\p{Cc}/gu, ' ')}`
}
