/** A server with its two ports. */
import type { Config } from './config/config.js'
import { startGrpc } from './grpc/grpc-server.js'
import { startHttp } from './http/http-server.js'
import type { Logger } from './observe/log-writer.js'
import type { Address } from './server-context.js'
import { type PartDependencies, startParts } from './server-parts.js'
import { StepStack } from './step-stack.js'
import type { StoreState } from './store/log-store.js'
import type { ServedLog } from './store/served-log.js'

/** A running server. */
export interface Server extends AsyncDisposable {
  readonly addresses: { readonly grpc: Address; readonly http: Address }
  readonly logger: Logger
  /** Direct access to the log, for programs that embed a server. */
  readonly log: ServedLog
  readonly storeState: StoreState
  /**
   * Resolves when the server has stopped. It stops by itself if another writer takes its bucket. Resolves with
   * an error in that case, unless it was a handover under `bucket.takeOver`. Also resolves with an error if the
   * bucket lacks the last writes.
   */
  readonly stopped: Promise<Error | undefined>
  /**
   * Replaces the `auth` settings with those of another configuration, and ends the streams of
   * callers that lose a right. All other settings apply only after a restart. Throws ConfigError
   * and changes nothing if the new settings do not fit those that the server was started with, or
   * if they would turn authentication off.
   */
  reload(config: Config): void
  /**
   * Stops the server: it accepts no new work, notifies open streams, finishes accepted work within
   * the deadline (default: shutdown.deadlineMs), and closes the log. Idempotent.
   */
  stop(options?: { deadlineMs?: number }): Promise<void>
}

/** @internal */
export function listen(config: Config, dependencies: PartDependencies): Promise<Server> {
  return StepStack.run(dependencies.logger, (steps) => start(config, dependencies, steps))
}

async function start(
  config: Config,
  dependencies: PartDependencies,
  steps: StepStack,
): Promise<Server> {
  const { context, store, tls, auth, listeners } = await startParts(config, dependencies, steps)
  const { logger, runningCalls } = context
  const http = await startHttp(context, tls)
  listeners.push(http)
  const grpc = await startGrpc(context, { tls })
  listeners.push(grpc)
  // The server hands over leadership before its listeners stop, so that it can still name the new
  // leader to clients.
  if (store.handOver !== undefined) {
    steps.done('lead', async (deadlineMs) => store.handOver?.(deadlineMs))
  }
  const addresses = { grpc: grpc.address, http: http.address }
  const data = store.database === undefined && config.data !== '' ? config.data : undefined
  logger.info({ ...addresses, data }, 'Goethe is ready')
  let stopping: Promise<void> | undefined
  const { promise: stopped, resolve: onStopped } = Promise.withResolvers<Error | undefined>()
  let failure: Error | undefined
  const stop: Server['stop'] = ({ deadlineMs = config.shutdown.deadlineMs } = {}) => {
    stopping ??= steps.undo(deadlineMs).then(async () => {
      // The log is already closed. Closing it again only returns the result.
      if (config.bucket.url !== undefined)
        await store.close(0).catch((error: Error) => (failure = error))
      logger.info('Goethe has stopped')
      onStopped(failure)
    })
    return stopping
  }
  // This resolves if another writer takes the bucket, so that this server will never write again.
  void store.fenced?.then((reason) => {
    if (stopping !== undefined) return undefined
    if (!config.bucket.takeOver || reason.code === 'GOETHE_DIVERGED') failure = reason
    if (!config.bucket.takeOver) return stop()
    logger.info('The server ends in a minute, because a restart would take the bucket back')
    const cancel = context.clock.setTimer(() => void stop(), handedOverMs)
    return stopped.then(cancel)
  })
  return {
    addresses,
    logger,
    log: store.log,
    get storeState() {
      return store.state
    },
    stopped,
    reload: (changed) => {
      auth.reload(changed)
      void runningCalls.recheck()
    },
    stop,
    [Symbol.asyncDispose]: () => stop(),
  }
}

/** Time in which a rolling deployment removes the server that has handed its bucket over. */
const handedOverMs = 60_000
