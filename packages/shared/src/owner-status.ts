import type { ServerStatus } from '@goethe/client'
import { GoetheError } from '@goethe/core'

/** Asks the owner at one socket for its status, on a connection that carries nothing else. */
export async function statusAt(path: string, token: string): Promise<ServerStatus> {
  const { connectLocal } = await import('@goethe/client/local')
  let hasTried = false
  const locate = async (): Promise<string> => {
    // A name never leads to a later owner, so a second attempt would be in vain.
    if (hasTried) throw new GoetheError('GOETHE_INVALID_STORE', 'The owner has just ended')
    hasTried = true
    return path
  }
  const client = connectLocal({ name: 'The owner', locate }, token)
  try {
    return await client.status()
  } catch (cause) {
    // The caller tries the next owner.
    throw new Error((cause as Error).message, { cause })
  } finally {
    await client.close()
  }
}
