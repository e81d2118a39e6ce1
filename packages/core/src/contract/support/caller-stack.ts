/**
 * Error stacks that name the caller of a method even if the error arises later, such as in a commit
 * that many appends share. JavaScript engines know who awaits a promise only while code runs on
 * which that promise depends. So this module takes the stack at the moment of the rejection, and
 * successful calls cost nothing extra. The engine formats the stack only when a program reads
 * `stack`, so rejections stay cheap too.
 */
import { isGoetheError } from '../errors.js'

/** Not every engine has `captureStackTrace`; without it, the stack stays as it is. */
const { captureStackTrace } = Error as {
  captureStackTrace?: (error: object, hidden?: (...args: never[]) => unknown) => void
}

/**
 * Returns a promise that rejects with the error. Pass it to the `resolve` of the caller's promise:
 * the stack then names the lines that await that promise.
 */
export async function rejectionAtCaller(error: unknown): Promise<never> {
  // The caller's promise adopts this one only after two turns of the microtask queue.
  await Promise.resolve()
  await Promise.resolve()
  // Other errors come from the application's own functions, and their stacks name those functions.
  if (isGoetheError(error)) captureStackTrace?.(error, rejectionAtCaller)
  throw error
}
