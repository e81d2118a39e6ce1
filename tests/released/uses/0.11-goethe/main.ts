import {
  type BucketLog,
  type BucketLogOptions,
  type Client,
  type EventLog,
  type EventLogApi,
  type RestoreProgress,
  type SharedLog,
  connect,
  decide,
  isGoetheError,
  openLog,
  readConfig,
  repairLog,
  runUntilSignal,
  startServer,
} from 'goethe'

export async function alone(directory: string, url: URL): Promise<EventLog[]> {
  await using log = await openLog(directory)
  await log.enforceRetention()
  return [
    await openLog(url, { durability: 'os', create: false, upgrade: true, reserveBytes: 2 ** 30 }),
    await openLog(directory, { readOnly: true }),
    await openLog(directory, { shared: false }),
    await openLog(directory, { shared: undefined }),
    await openLog(directory, undefined),
  ]
}

export async function shared(directory: string, url: URL): Promise<SharedLog> {
  await using log = await openLog(directory, { shared: true, durability: 'fsync' })
  if (log.isOwner) await log.append('notes', log.id)
  return await openLog(url, { shared: true })
}

export async function withBucket(directory: string, options: BucketLogOptions): Promise<BucketLog[]> {
  await using log = await openLog(directory, { bucket: 's3://logs/shop', durability: 'bucket' })
  await log.bucket.flush()
  const onRestore = (progress: RestoreProgress): void => void progress
  return [await openLog(directory, options), await openLog(new URL('file:///log'), { ...options, onRestore, shared: false })]
}

// A program that wraps the function gets the types of its last overload.
export const openAll = (directories: string[]): Promise<EventLog>[] => directories.map((directory) => openLog(directory))
export const wrapped = (...all: Parameters<typeof openLog>): Promise<EventLog> => openLog(...all)
export const opener: (directory: string) => Promise<EventLog> = openLog
export const lastId = (log: Awaited<ReturnType<typeof openLog>>): bigint => log.status().lastId

export async function count(log: EventLogApi): Promise<number | undefined> {
  try {
    const { state } = await decide(log, 'seats', { initial: () => 0, evolve: (seats) => seats + 1 }, (seats) => [{ data: seats }])
    return state
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_CONFLICT')) return undefined
    throw error
  }
}

export async function operate(directory: string): Promise<Client> {
  await repairLog(directory, { to: `${directory}-repaired` })
  await runUntilSignal(await startServer(readConfig()))
  return connect('goethe://127.0.0.1:1337', { token: 'secret' })
}
