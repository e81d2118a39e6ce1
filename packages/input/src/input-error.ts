/** What is wrong: the content of the input, the options that describe it, or its file is missing. */
export type InputFault = 'content' | 'options' | 'missing'

/** An input that cannot be read or appended. The message names the place, such as a line. */
export class InputError extends Error {
  /** What a person can do about it. */
  readonly advice: string | undefined
  readonly fault: InputFault

  constructor(
    message: string,
    options: { advice?: string; fault?: InputFault; cause?: unknown } = {},
  ) {
    super(message, 'cause' in options ? { cause: options.cause } : undefined)
    this.advice = options.advice
    this.fault = options.fault ?? 'content'
  }
}
