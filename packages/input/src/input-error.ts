/** What is wrong: the content of the input, the options that describe it, or its file is missing. */
export type InputFault = 'content' | 'options' | 'missing'

/** An input that cannot be read or appended. The message names the place, such as a line. */
export class InputError extends Error {
  /** What a person can do about it. */
  declare readonly advice: string | undefined
  readonly fault: InputFault
  /** True if the advice removes lines that may be stored, so that the user cannot resume by skipping lines. */
  readonly removesEarlierLines: boolean
  /** True if the fault is not that of one row, so that a check of the later rows would only repeat it. */
  readonly concernsAllRows?: boolean
  /** What the row has, in words that fit all rows with this kind of fault, such as `no valid time`. */
  readonly rowFault?: string | undefined

  constructor(
    message: string,
    options: {
      /** A function runs only when the advice is read, because a dry run lists few of its errors. */
      advice?: string | (() => string)
      fault?: InputFault
      cause?: unknown
      removesEarlierLines?: boolean
      concernsAllRows?: boolean
      rowFault?: string
    } = {},
  ) {
    super(message, 'cause' in options ? { cause: options.cause } : undefined)
    const { advice } = options
    if (typeof advice !== 'function') this.advice = advice
    else Object.defineProperty(this, 'advice', { get: advice, enumerable: true })
    this.fault = options.fault ?? 'content'
    this.removesEarlierLines = options.removesEarlierLines ?? false
    this.concernsAllRows = options.concernsAllRows ?? false
    this.rowFault = options.rowFault
  }
}
