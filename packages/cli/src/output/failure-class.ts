// The start of every command needs this class, and must not load the packages that `failure.ts` imports.
import { exitCode } from './exit-code.js'

/** An error that ends a command with an explanation, and optionally with advice. */
export class Failure extends Error {
  readonly advice: string | undefined
  readonly exitCode: number

  constructor(
    message: string,
    options: { advice?: string; exitCode?: number; cause?: unknown } = {},
  ) {
    super(message, 'cause' in options ? { cause: options.cause } : undefined)
    this.advice = options.advice
    this.exitCode = options.exitCode ?? exitCode.failed
  }
}
