/** Iterators and snapshots of LevelDB that exist only once it has the earlier writes, and never if these fail. */
import { isPromise } from '@goethe/core/internal/support'

export type Later<Resource> = Resource | Promise<Resource>

/** Keeps a failure for the first read. As an unhandled rejection, it would end the process. */
export function later<Resource>(resource: Later<Resource>): Later<Resource> {
  if (isPromise(resource)) resource.catch(() => undefined)
  return resource
}

/** A resource that never existed must not keep its database from closing. */
export function closeLater(resource: Later<{ close(): Promise<void> }>): Promise<void> {
  if (!isPromise(resource)) return resource.close()
  return resource.then(
    (opened) => opened.close(),
    () => undefined,
  )
}
