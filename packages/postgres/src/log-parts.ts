/** Puts the parts of a log together. */
import type { GoetheError } from '@goethe/core/engine'
import { AppendQueue } from './append/append-queue.js'
import { type LogContext, type LogFacts, channelOf } from './context.js'
import type { Database } from './database/database.js'
import { Lifecycle } from './lifecycle.js'
import { Listener } from './live/listener.js'
import { Watcher } from './live/watcher.js'
import type { Emit } from './log-events.js'
import type { CheckedOptions } from './options.js'
import { Readers } from './read/readers.js'
import { Tidying } from './upkeep.js'

export class LogParts {
  readonly context: LogContext
  readonly tidying: Tidying
  readonly appends: AppendQueue
  readonly readers: Readers

  constructor(database: Database, facts: LogFacts, options: CheckedOptions, emit: Emit) {
    const context = contextOf(database, facts, options, emit)
    this.context = context
    this.tidying = new Tidying(context)
    this.appends = new AppendQueue(context, () => void this.tidying.run())
    this.readers = new Readers(context)
  }
}

function contextOf(
  database: Database,
  facts: LogFacts,
  options: CheckedOptions,
  emit: Emit,
): LogContext {
  const { listen: address, pollIntervalMs, givenClock } = options
  const lifecycle = new Lifecycle()
  const onError = (error: GoetheError): void => emit('error', error)
  const listener =
    address === undefined
      ? undefined
      : new Listener({
          address,
          channel: channelOf(facts),
          onNotification: () => watcher.poke(),
          onError,
        })
  lifecycle.onClose(() => listener?.close())
  const watcher = new Watcher({
    database,
    lifecycle,
    pollIntervalMs,
    onWait: () => listener?.ensure(),
    onError,
  })
  return {
    facts,
    options,
    database,
    lifecycle,
    watcher,
    clock: givenClock ?? database.realClock,
    emit,
  }
}
