/** A command under `sudo` refuses to leave files that the owner of a log cannot write. */
import { Failure } from '../output/failure.js'

/** The usual advice for its code is about tokens. */
export function otherUserFailure(cause: Error): Failure {
  return new Failure(cause.message, { cause })
}
