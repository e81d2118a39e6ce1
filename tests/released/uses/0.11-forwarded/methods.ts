// These uses compile with release 0.11. They pass the methods of a log on, instead of calling them.
import type { Client } from '@goethe/client'
import type { WebClient } from '@goethe/client/web'
import type { EventLog, EventLogApi, LogEventMap } from '@goethe/core'
import type { PostgresLog, PostgresLogEventMap } from '@goethe/postgres'

export function deleteAll(topics: string[], api: EventLogApi, client: Client, web: WebClient, postgres: PostgresLog): Promise<void>[] {
  return [
    ...topics.map(api.deleteTopic, api),
    ...topics.map(client.deleteTopic, client),
    ...topics.map(web.deleteTopic.bind(web)),
    ...Array.from(topics, postgres.deleteTopic, postgres),
  ]
}

export function listenersOf(log: EventLog): Pick<EventLog, 'on' | 'once' | 'off' | 'listeners' | 'listenerCount' | 'removeAllListeners'> {
  return {
    on: (name, listener) => log.on(name, listener),
    once: (...values) => log.once(...values),
    off: log.off.bind(log),
    listeners: (name) => log.listeners(name),
    listenerCount: (name) => log.listenerCount(name),
    removeAllListeners: (name) => log.removeAllListeners(name),
  }
}

export function listenersInPostgres(log: PostgresLog): Pick<PostgresLog, 'on' | 'once' | 'off' | 'listeners' | 'listenerCount' | 'removeAllListeners'> {
  return {
    on: (name, listener) => log.on(name, listener),
    once: (...values) => log.once(...values),
    off: log.off.bind(log),
    listeners: (name) => log.listeners(name),
    listenerCount: (name) => log.listenerCount(name),
    removeAllListeners: (name) => log.removeAllListeners(name),
  }
}

export function subscribe<Name extends keyof LogEventMap>(log: EventLog, name: Name, listener: LogEventMap[Name]): LogEventMap[Name][] {
  return log.on(name, listener).off<Name>(name, listener).listeners(name)
}

export function subscribeInPostgres<Name extends keyof PostgresLogEventMap>(
  log: PostgresLog,
  name: Name,
  listener: PostgresLogEventMap[Name],
): PostgresLogEventMap[Name][] {
  return log.on(name, listener).off<Name>(name, listener).listeners(name)
}

export function listenWith(log: PostgresLog, ...values: Parameters<PostgresLog['on']>): keyof PostgresLogEventMap {
  log.on(...values)
  return values[0]
}

interface Source<Events> {
  on<Name extends keyof Events>(name: Name, listener: Events[Name]): unknown
}

export const sourcesOf = (log: EventLog, postgres: PostgresLog): [Source<LogEventMap>, Source<PostgresLogEventMap>] => [log, postgres]
