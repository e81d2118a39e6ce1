/** The methods of goethe.v1.EventLog that have one response and need only a log. */
import {
  type Method,
  type Operation,
  type OperationName,
  conditionalDeletion,
  create,
  eventLogMethods as methods,
  messages,
  operations,
} from '@goethe/protocol'
import { pollErasure } from '../store/erasure-poll.js'
import type { ServedLog } from '../store/served-log.js'
import { commitCursor, deleteCursor, getCursor, openCursor, seekCursor } from './cursor-service.js'
import { waitForIdle } from './consume-service.js'

interface UnaryService<Request = unknown, Response = unknown> {
  readonly kind: Operation<OperationName>['kind']
  readonly method: Method<Request, Response>
  /** `keepsOrder` is false if a later call of a client can overtake this one. */
  serve(log: ServedLog, request: Request, keepsOrder?: boolean): Promise<Response>
}

export const unaryServices: readonly UnaryService[] = [
  ...Object.values(operations),
  conditionalDeletion,
  service('read', methods.getCursor, getCursor),
  service('write', methods.openCursor, openCursor),
  service('write', methods.commitCursor, commitCursor),
  service('write', methods.seekCursor, seekCursor),
  service('write', methods.deleteCursor, deleteCursor),
  service('read', methods.waitForIdle, waitForIdle),
  service('read', methods.waitForErasure, async (log, { upTo }) =>
    create(messages.WaitForErasureResponseSchema, await pollErasure(log, upTo)),
  ),
]

function service<Request, Response>(
  kind: UnaryService['kind'],
  method: Method<Request, Response>,
  serve: UnaryService<Request, Response>['serve'],
): UnaryService<Request, Response> {
  return { kind, method, serve }
}
