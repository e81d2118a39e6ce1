import type { DeleteTopicArgument, EventLog, EventLogApi, Receipt, RetryApi, RetryNowOptions, RetryNowResult } from '@goethe/core'
import type { PostgresLog, PostgresLogEmitter } from '@goethe/postgres'

// A program's own tests build this log.
export const nothingDelayed: RetryApi = {
  retryNow: async (_topics, _consumer: string, _options?: RetryNowOptions): Promise<RetryNowResult> => ({ count: 0 }),
}

export function notingRetries(log: EventLog | PostgresLog, note: (options: RetryNowOptions | undefined) => void): RetryApi {
  return { retryNow: (topics, consumer, options) => (note(options), log.retryNow(topics, consumer, options)) }
}

export function onlyIfUnused(log: EventLogApi): Pick<EventLogApi, 'deleteTopic'> {
  return { deleteTopic: (topic: string, options?: DeleteTopicArgument) => log.deleteTopic(topic, { lastId: options?.lastId, ifUnused: true }) }
}

export const emitterOf = (log: PostgresLog): PostgresLogEmitter => log

export function listen(emitter: PostgresLogEmitter, onAppend: (receipt: Receipt) => void): number {
  emitter.on('error', (error) => void error.code).once('trim', ({ topic, count }) => void topic.repeat(count))
  emitter.addListener('append', onAppend).prependListener('append', onAppend).prependOnceListener('append', onAppend)
  emitter.off('append', onAppend).removeListener('append', onAppend).removeAllListeners('delete').removeAllListeners()
  emitter.setMaxListeners(emitter.getMaxListeners() + 1).emit('close')
  return emitter.listeners('append').length + emitter.rawListeners('append').length + emitter.listenerCount('append') + emitter.eventNames().length
}

export const silent: PostgresLogEmitter = {
  on: () => silent,
  once: () => silent,
  off: () => silent,
  addListener: () => silent,
  removeListener: () => silent,
  prependListener: () => silent,
  prependOnceListener: () => silent,
  removeAllListeners: () => silent,
  listeners: () => [],
  rawListeners: () => [],
  listenerCount: () => 0,
  emit: () => false,
  eventNames: () => [],
  getMaxListeners: () => 0,
  setMaxListeners: () => silent,
}

export function forwarding(emitter: PostgresLogEmitter): PostgresLogEmitter {
  return {
    on: (name, listener) => emitter.on(name, listener),
    once: (...values) => emitter.once(...values),
    off: emitter.off.bind(emitter),
    addListener: (name, listener) => emitter.addListener(name, listener),
    removeListener: (name, listener) => emitter.removeListener(name, listener),
    prependListener: (name, listener) => emitter.prependListener(name, listener),
    prependOnceListener: (name, listener) => emitter.prependOnceListener(name, listener),
    removeAllListeners: (name) => emitter.removeAllListeners(name),
    listeners: (name) => emitter.listeners(name),
    rawListeners: (name) => emitter.rawListeners(name),
    listenerCount: (name) => emitter.listenerCount(name),
    emit: (name, ...values) => emitter.emit(name, ...values),
    eventNames: () => emitter.eventNames(),
    getMaxListeners: () => emitter.getMaxListeners(),
    setMaxListeners: (count) => emitter.setMaxListeners(count),
  }
}
