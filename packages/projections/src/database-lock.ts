/**
 * Lets one update of a projection run at a time in a database. The queue is on the database object
 * itself, so that it also works between several copies of this package in one process. Only one
 * process can open such a database.
 */
const queues = Symbol.for('@goethe/projections/queues')

/** Runs `work` after all earlier works with the same name, also if they failed. */
export async function withDatabaseLock<Result>(
  database: object,
  name: string,
  work: () => Promise<Result>,
): Promise<Result> {
  const last = queuesOf(database)
  const before = last.get(name)
  const result = (async () => {
    await before?.catch(() => undefined)
    return work()
  })()
  last.set(name, result)
  try {
    return await result
  } finally {
    if (last.get(name) === result) last.delete(name)
  }
}

function queuesOf(database: object): Map<string, Promise<unknown>> {
  const holder = database as { [queues]?: Map<string, Promise<unknown>> }
  if (holder[queues] === undefined) Object.defineProperty(holder, queues, { value: new Map() })
  return holder[queues]!
}
