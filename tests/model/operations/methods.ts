/**
 * The operation that calls each method of the API. A new method fails the type check here: give it an
 * operation that judges its answer.
 */
import type { EventEmitter } from 'node:events'
import type {
  ConsumerApi,
  CursorApi,
  Delivery,
  EventLog,
  EventLogApi,
  EventReader,
} from '@goethe/core'
import type { Projection } from '@goethe/projections'
import type { OperationName } from './index.js'

type MethodOf<Api> = {
  [Name in keyof Api & string]-?: NonNullable<Api[Name]> extends (...all: never[]) => unknown
    ? Name
    : never
}[keyof Api & string]

/** 'run': run.ts or a way calls it between the rounds. */
type Calls<Api, Table extends Record<MethodOf<Api>, OperationName | 'run'>> = Table

export type Methods = [
  Calls<
    EventLogApi & Omit<EventLog, keyof EventEmitter>,
    {
      append: 'append'
      appendAll: 'append'
      schedule: 'schedule'
      unschedule: 'schedule'
      scheduled: 'scheduled'
      runScheduled: 'recur'
      appendDue: 'appendDue'
      read: 'read'
      seek: 'seek'
      cursor: 'cursor'
      cursors: 'cursor'
      setHold: 'cursor'
      consumer: 'consume'
      projections: 'catchUp'
      reportProjection: 'catchUp'
      replayDeadLetters: 'replay'
      settleDeadLetter: 'replay'
      discardDeadLetters: 'replay'
      describeConsumer: 'look'
      pauseConsumer: 'look'
      resumeConsumer: 'look'
      retryNow: 'look'
      topics: 'topics'
      describe: 'describe'
      histogram: 'histogram'
      trim: 'trim'
      previewRemoval: 'previewTrim'
      redact: 'redact'
      waitForErasure: 'waitForErasure'
      setRetention: 'retain'
      enforceRetention: 'retain'
      deleteTopic: 'deleteTopic'
      verify: 'verify'
      exportTo: 'backUp'
      importFrom: 'backUp'
      status: 'run'
      history: 'run'
      confirm: 'run'
      close: 'run'
    }
  >,
  Calls<EventReader, { batches: 'read'; toArray: 'read'; close: 'follow' }>,
  Calls<CursorApi, Record<'read' | 'commit' | 'seek' | 'lag' | 'position' | 'delete', 'cursor'>>,
  Calls<
    ConsumerApi & Delivery,
    Record<'run' | 'idle' | 'close' | 'ack' | 'nack' | 'postpone' | 'extend', 'consume'>
  >,
  Calls<
    Projection<unknown>,
    { run: 'project'; close: 'project'; catchUp: 'catchUp'; lag: 'catchUp'; lagMs: 'catchUp' }
  >,
]
