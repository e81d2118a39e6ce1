import { RunningHandlers } from '@goethe/core/internal'

const handlersByClient = new WeakMap<object, RunningHandlers>()

/** The handlers of all consumers that use this way to a server. */
export function handlersOf(connection: object): RunningHandlers {
  let handlers = handlersByClient.get(connection)
  if (handlers === undefined) handlersByClient.set(connection, (handlers = new RunningHandlers()))
  return handlers
}
