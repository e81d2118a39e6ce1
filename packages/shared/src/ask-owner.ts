import type { LocalClient } from '@goethe/client/local'
import { GoetheError } from '@goethe/core'

/** Asks the owner at one socket about its log, on a connection that carries nothing else. */
export async function askOwner<Answer>(
  path: string,
  token: string,
  ask: (client: LocalClient) => Promise<Answer>,
): Promise<Answer> {
  const { connectLocal } = await import('@goethe/client/local')
  let hasTried = false
  const locate = async (): Promise<string> => {
    // Each owner has its own socket name, so a second attempt could not reach a later owner.
    if (hasTried) throw new GoetheError('GOETHE_INVALID_STORE', 'The owner has just ended')
    hasTried = true
    return path
  }
  const client = connectLocal({ name: 'The owner', locate }, token)
  try {
    return await ask(client)
  } catch (cause) {
    // An error without a code makes the caller try the next owner, instead of giving up.
    throw new Error((cause as Error).message, { cause })
  } finally {
    await client.close()
  }
}
