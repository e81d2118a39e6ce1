import type { DeleteTopicOptions, EventListeners, EventLog, EventLogApi, GoetheError, Receipt, SharedEventMap } from '@goethe/core'
import type { PostgresLog } from '@goethe/postgres'

export function notingConditions(log: EventLogApi, note: (options: DeleteTopicOptions | undefined) => void): Pick<EventLogApi, 'deleteTopic'> {
  return {
    deleteTopic(topic, options) {
      note(options)
      return options?.lastId === 0n ? Promise.resolve() : log.deleteTopic(topic, { ...options, ifUnused: true })
    },
  }
}

export const ownDeletion: Pick<EventLogApi, 'deleteTopic'> = {
  deleteTopic: async (_topic: string, _options?: DeleteTopicOptions) => {},
}

export const errorsOf = (log: EventLog | PostgresLog): EventListeners<'error', (error: GoetheError) => void> => log

export function listenToEither(log: EventLog | PostgresLog, onAppend: (receipt: Receipt) => void): SharedEventMap['append'][] {
  log.on('trim', ({ topic, count }) => topic.repeat(count)).prependListener('append', onAppend)
  log.removeAllListeners('delete').removeAllListeners()
  return log.listeners('append')
}
