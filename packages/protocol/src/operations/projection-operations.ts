/** The operations about projections, for the table in `operations.ts`. */
import { create } from '@bufbuild/protobuf'
import type {
  FailedEvent,
  ProjectionDescription,
  ProjectionError,
  ProjectionReport,
} from '@goethe/core'
import { withJson } from '@goethe/core/internal/api'
import {
  checkInstance,
  checkReport,
  projectionStates,
  topicsArgument,
} from '@goethe/core/internal/arguments'
import { readTopicsFromMessage, selectorToMessage } from '../convert/selectors.js'
import { queryFromMessage, queryToMessage } from '../convert/event-query.js'
import * as messages from '../gen/goethe/v1/projections_pb.js'
import { notEmpty } from '../errors/not-empty.js'
import { operation } from './operation.js'
import { eventLogMethods as methods } from '../services/service.js'

export const projectionOperations = {
  projections: operation('projections', methods.listProjections, {
    kind: 'read',
    request: () => create(messages.ListProjectionsRequestSchema),
    async serve(log) {
      const projections = (await log.projections()).map(descriptionToMessage)
      return create(messages.ListProjectionsResponseSchema, { projections })
    },
    result: ({ projections }) => projections.map(descriptionFromMessage),
  }),

  reportProjection: operation('reportProjection', methods.reportProjection, {
    kind: 'write',
    request(topics, name, report, options) {
      const { selector, checked } = checkReport(topics, name, report, options)
      return create(messages.ReportProjectionRequestSchema, {
        topics: selectorToMessage(topicsArgument(selector)),
        name,
        ...(checked && {
          report: {
            version: BigInt(checked.version),
            ...(checked.lastId !== undefined && { lastId: checked.lastId }),
            ...stateToMessage(checked),
            match: queryToMessage(checked.match),
            ...(checked.error && { error: errorToMessage(checked.error) }),
          },
        }),
      })
    },
    async serve(log, { topics, name, report }) {
      const read = notEmpty(readTopicsFromMessage(topics), "The field 'topics'")
      await log.reportProjection(read, name, report ? reportFromMessage(report) : null)
      return create(messages.ReportProjectionResponseSchema)
    },
    result: () => undefined,
  }),
}

function stateToMessage(
  report: Pick<ProjectionReport, 'state' | 'instance'>,
): Pick<messages.ProjectionReport, 'state'> | { instance: messages.ProjectionInstance } {
  // The enum of the protocol has the same order, but its 0 means that the state is missing.
  const state = projectionStates.indexOf(report.state) + 1
  const instance = checkInstance(report.instance)
  if (instance === undefined) return { state }
  const { id, isRunning, isHeartbeat = false } = instance
  return {
    instance: create(messages.ProjectionInstanceSchema, { id, isRunning, isHeartbeat, state }),
  }
}

function reportFromMessage(report: messages.ProjectionReport): ProjectionReport {
  const { version, lastId, match, error, instance } = report
  const { state } = instance ?? report
  return {
    instance: instance && {
      id: instance.id,
      isRunning: instance.isRunning,
      isHeartbeat: instance.isHeartbeat,
    },
    version: Number(version),
    lastId,
    state: notEmpty(projectionStates[state - 1], 'The state of the projection'),
    match: queryFromMessage(match),
    error: error && {
      message: error.message ?? '',
      attempts: Number(error.attempts),
      event: error.event && eventFromMessage(error.event),
    },
  }
}

function descriptionToMessage(projection: ProjectionDescription): messages.ProjectionDescription {
  const { topics, name, version, lastId, state, lag, isLagPartial, lagMs, lastError } = projection
  return create(messages.ProjectionDescriptionSchema, {
    ...{ name, lastId, isLagPartial },
    topics: selectorToMessage(topics),
    version: BigInt(version),
    state: projectionStates.indexOf(state) + 1,
    ...(projection.isRunning !== undefined && { isRunning: projection.isRunning }),
    lag: BigInt(lag),
    lagMs: BigInt(lagMs),
    updatedAtMs: BigInt(projection.updatedAt.getTime()),
    ...(lastError && { lastError: errorToMessage(lastError) }),
  })
}

function descriptionFromMessage(message: messages.ProjectionDescription): ProjectionDescription {
  const { name, version, lastId, state, lag, isLagPartial, lagMs, lastError } = message
  return withJson({
    name,
    topics: readTopicsFromMessage(message.topics) ?? '*',
    version: Number(version),
    lastId,
    state: projectionStates[state - 1] ?? 'failed',
    ...(message.isRunning !== undefined && { isRunning: message.isRunning }),
    lag: Number(lag),
    isLagPartial,
    lagMs: Number(lagMs),
    updatedAt: new Date(Number(message.updatedAtMs)),
    ...(lastError && { lastError: errorFromMessage(lastError) }),
  })
}

function errorToMessage(
  error: ProjectionError | NonNullable<ProjectionReport['error']>,
): messages.ProjectionError {
  const { message, attempts, event } = error
  return create(messages.ProjectionErrorSchema, {
    attempts: BigInt(attempts),
    ...(message !== undefined && { message }),
    ...(event && { event: { topic: event.topic, id: event.id, sequence: BigInt(event.sequence) } }),
    ...('at' in error && { atMs: BigInt(error.at.getTime()) }),
  })
}

function errorFromMessage(error: messages.ProjectionError): ProjectionError {
  const { atMs, attempts, message, event } = error
  return {
    at: new Date(Number(atMs)),
    attempts: Number(attempts),
    ...(message !== undefined && { message }),
    ...(event && { event: eventFromMessage(event) }),
  }
}

function eventFromMessage({ topic, id, sequence }: messages.FailedEvent): FailedEvent {
  return { topic, id, sequence: Number(sequence) }
}
