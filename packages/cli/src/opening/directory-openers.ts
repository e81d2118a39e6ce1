/**
 * All ways in which a command opens or creates a log in a directory. Each refuses the directory of another user
 * first, and a test keeps commands from going around this file. A shared log has that check itself.
 */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type * as Bucket from '@goethe/bucket'
import type * as Server from '@goethe/server'
import type * as Store from '@goethe/server/store'
import { otherUserFailure } from './other-user.js'
import type { Shell } from '../shell.js'

export async function openStore(
  directory: string,
  options?: Parameters<typeof Store.openStore>[1],
): ReturnType<typeof Store.openStore> {
  await refuseOtherUser(directory)
  return (await import('@goethe/server/store')).openStore(directory, options)
}

export const repairLog: typeof Store.repairLog = async (directory, options) => {
  // The new log takes the place of the damaged one, so it needs the same owner.
  for (const one of [directory, options.to]) await refuseOtherUser(one)
  return (await import('@goethe/server/store')).repairLog(directory, options)
}

export const openBucketLog: typeof Bucket.openBucketLog = async (directory, options) => {
  await refuseOtherUser(directory)
  await refuseOthersBucket(typeof options.bucket === 'string' ? options.bucket : options.bucket.url)
  return (await import('@goethe/bucket')).openBucketLog(directory, options)
}

export const restoreLog: typeof Bucket.restoreLog = async (bucket, directory, options) => {
  await refuseOtherUser(directory)
  return (await import('@goethe/bucket')).restoreLog(bucket, directory, options)
}

export async function startServer(
  config: Server.Config,
  dependencies: Server.ServerDependencies,
  environment: Shell['environment'],
): Promise<Server.Server> {
  // Root in a container may begin a log on a volume of another user.
  const isSudo = environment['SUDO_UID'] !== undefined
  if (config.postgres.url === undefined) await refuseOtherUser(config.data, isSudo)
  if (!config.bucket.replica) await refuseOthersBucket(config.bucket.url, isSudo)
  return (await import('@goethe/server')).startServer(config, dependencies)
}

/** A `file:` bucket is a directory. Its writer creates the folder `chain` in it, so that folder shows whose it is. */
async function refuseOthersBucket(url: string | undefined, evenIfEmpty = true): Promise<void> {
  if (!url?.startsWith('file:///')) return
  const chain = join(fileURLToPath(url), 'chain')
  if (existsSync(chain)) await refuseOtherUser(chain)
  else await refuseOtherUser(dirname(chain), evenIfEmpty)
}

async function refuseOtherUser(directory: string, evenIfEmpty = true): Promise<void> {
  const { otherUserError } = await import('@goethe/server/store')
  const refusal = otherUserError(directory, { evenIfEmpty })
  if (refusal !== undefined) throw otherUserFailure(refusal)
}
