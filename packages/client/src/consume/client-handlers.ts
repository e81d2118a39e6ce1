import { RunningHandlers } from '@goethe/core/internal/consumer'

const handlersByClient = new WeakMap<object, RunningHandlers>()

/** The handlers of all consumers that use this way to a server. */
export function handlersOf(connection: object): RunningHandlers {
  return handlersByClient.getOrInsertComputed(connection, () => new RunningHandlers())
}
