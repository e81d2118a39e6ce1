/** What the workers over gRPC and over HTTP share, when the database keeps them. */
import { reportedError, stackOfError, textOfError } from '@goethe/core/internal/consumer'
import type { RemoteAction, RemoteWorker } from '@goethe/postgres/served'
import { mayContinue, openingOf } from '../consume/opening.js'
import type { Identity } from '../identity.js'
import type { DeliveryAction } from '../served-workers.js'

/** Whether the worker belongs to the caller, and the caller still has the rights for it. */
export function isOwnedBy({ stored: { definition } }: RemoteWorker, caller: Identity): boolean {
  return definition.owner === caller.name && mayContinue(openingOf(definition), caller)
}

/** Whether the worker belongs to a gRPC stream. Only over HTTP does the instance differ from the worker's id. */
export function isStreamed({ stored: { id, instance } }: RemoteWorker): boolean {
  return id === instance
}

/** Also cuts an error and its stack to the lengths that the log stores. */
export function remoteAction({
  action,
  delayMs,
  error,
  stack,
  permanent,
}: DeliveryAction): RemoteAction {
  if (action === 'postpone') return { action, delayMs: delayMs ?? 0 }
  if (action !== 'nack') return { action }
  const reported = reportedError(error, stack)
  return {
    action,
    delayMs,
    error: textOfError(reported),
    stack: stackOfError(reported),
    permanent: permanent || undefined,
  }
}
