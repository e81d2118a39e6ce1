/** The operations of the log over gRPC. The table of `@goethe/protocol` converts their arguments and results. */
import {
  checkTrim,
  exactHistogram,
  isTimePosition,
  timeOfTrim,
} from '@goethe/core/internal/arguments'
import { checkSeek, plainTopicOf } from '@goethe/core/internal/read'
import {
  type ArgumentsOf,
  type OperationName,
  type ResultOf,
  type Send,
  create,
  eventLogMethods as methods,
  messages,
  operationFor,
  operations,
  seekRequest,
  sendOperation,
} from '@goethe/protocol'
import type { CallsInFlight } from './calls-in-flight.js'
import { callUnary } from './connection/calls.js'
import type { Connection } from './connection/connection.js'
import { type ReleaseCheck, tooOldServer } from './release-check.js'
import type { Operations } from './transport.js'

/** Returns a function that makes calls for which `close` waits. */
export function awaitedCalls(connection: Connection, calls: CallsInFlight): Send {
  return (method, request, signal) => calls.add(callUnary(connection, method, request, signal))
}

export function grpcOperations(
  connection: Connection,
  calls: CallsInFlight,
  release: ReleaseCheck,
): Operations {
  const { clock } = connection.options
  const call = awaitedCalls(connection, calls)

  /** With `log`, the operation may emit the warnings in its response on behalf of that log. */
  async function operate<Name extends OperationName>(
    name: Name,
    args: ArgumentsOf<Name>,
    send: Send = call,
    log?: object,
  ): Promise<ResultOf<Name>> {
    const operation = operationFor(name, args)
    return await sendOperation(operation, operation.request(...args), send, log && { log, args })
  }

  return {
    scheduled: (...args) => operate('scheduled', args),
    runScheduled: (...args) => operate('runScheduled', args),
    topics: (...args) => operate('topics', args),
    describe: (...args) => operate('describe', args),
    cursors: (...args) => operate('cursors', args),
    previewRemoval: (...args) => operate('previewRemoval', args),
    projections: (...args) => operate('projections', args),
    settleDeadLetter: (...args) => operate('settleDeadLetter', args),
    discardDeadLetters: (...args) => operate('discardDeadLetters', args),
    describeConsumer: (...args) => operate('describeConsumer', args),
    pauseConsumer: (...args) => operate('pauseConsumer', args),
    resumeConsumer: (...args) => operate('resumeConsumer', args),
    setHold: (...args) => operate('setHold', args),
    setRetention: (...args) => operate('setRetention', args),
    history: (...args) => operate('history', args),
    redact: (topics, options, log) => operate('redact', [topics, options], call, log),

    async seek(topics, position, options = {}) {
      const seek = checkSeek(topics, position, options, clock)
      const byTime = isTimePosition(position)
      // `operate` would check the arguments a second time, which takes a twentieth of a seek.
      const request = seekRequest(topics, seek, options, byTime)
      // A server before release 0.14 would misread a time, or anything but a plain seek in one topic, without an error.
      // `release.assert` rejects for such a server.
      if (byTime || plainTopicOf(topics, seek, options) === undefined) await release.assert()
      return operations.seek.result(await call(methods.seek, request), request)
    },

    async histogram(topics, options = {}) {
      const send: Send = async (method, request) => {
        const response = await call(method, request)
        // Without this field, the server has counted the events by their ids, and not by their times.
        if (!(response as messages.HistogramResponse).byTime) throw tooOldServer()
        return response
      }
      return await operate('histogram', [topics, exactHistogram(options, clock)], send)
    },

    async trim(topic, options) {
      if (timeOfTrim(checkTrim(topic, options)) !== undefined) await release.assert()
      // A stack has ten frames, and with `await` the caller would not be among them.
      return operate('trim', [topic, options])
    },

    reportProjection: (topics, name, report, options) =>
      operate('reportProjection', [topics, name, report, options], (method, request) =>
        call(method, request, options?.signal),
      ),

    trimmedTopics: (options, signal) =>
      operate('topics', [options], (method, request) =>
        callUnary(connection, method, request, signal),
      ),

    // A replay may take long, so `close` cancels it.
    replayDeadLetters: (topic, options) =>
      operate('replayDeadLetters', [topic, options], (method, request) =>
        callUnary(connection, method, request, options?.signal),
      ),

    retryNow: (topics, consumer, options) =>
      operate('retryNow', [topics, consumer, options], (method, request) =>
        call(method, request, options?.signal),
      ),

    waitForErasure: (upTo, signal) =>
      call(methods.waitForErasure, create(messages.WaitForErasureRequestSchema, { upTo }), signal),

    deleteTopic: (topic, options, onRetry) =>
      operate('deleteTopic', [topic, options], (method, request) =>
        calls.add(callUnary(connection, method, request, undefined, onRetry)),
      ),
  }
}
