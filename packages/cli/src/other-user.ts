/** Keeps a command under `sudo` from leaving files that the owner of a log cannot write. */
import { Failure } from './output/failure.js'

/** Call it before a command opens or creates a log in the directory. */
export async function refuseOtherUser(directory: string, evenIfEmpty = true): Promise<void> {
  const { otherUserError } = await import('@goethe/server/store')
  const refusal = otherUserError(directory, { evenIfEmpty })
  if (refusal !== undefined) throw otherUserFailure(refusal)
}

/** The usual advice for its code is about tokens. */
export function otherUserFailure(cause: Error): Failure {
  return new Failure(cause.message, { cause })
}
