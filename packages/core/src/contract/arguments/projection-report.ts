import type { FailedEvent, ProjectionReport, ReportOptions } from '../api/projection-api.js'
import type { ReadTopics } from '../api/read-api.js'
import { ArgumentError } from '../errors.js'
import { errorTextMax, projectionInstanceIdMax, projectionNameMax } from '../limits.js'
import { checkNumber, checkOptions, checkSignal } from './arguments.js'
import { type CheckedQuery, checkQuery } from './event-query.js'
import { describeValue, nameBytes } from './names.js'
import { type CheckedTopics, beyondAllIds, checkReadTopics, readsTopic } from './position.js'

export const projectionStates = ['ok', 'retrying', 'failed'] as const

export interface CheckedReport extends Omit<ProjectionReport, 'match'> {
  readonly match: CheckedQuery | undefined
}

/** Throws ArgumentError for wrong arguments of `reportProjection`. */
export function checkReport(
  topics: ReadTopics,
  name: string,
  report: ProjectionReport | null,
  options?: ReportOptions,
): { selector: CheckedTopics; checked: CheckedReport | null } {
  const selector = checkReadTopics(topics)
  if (typeof name !== 'string' || name === '' || name.length > projectionNameMax) {
    throw new ArgumentError(
      `The name of a projection must have 1 to ${projectionNameMax} characters; got ${describeValue(name)}`,
    )
  }
  checkOptions(options, ['signal'])
  checkSignal(options?.signal)
  if (report === null) return { selector, checked: null }
  checkOptions(report, ['version', 'lastId', 'state', 'match', 'error', 'instance'])
  if (!projectionStates.includes(report?.state)) {
    const got = describeValue(report?.state)
    throw new ArgumentError(`'state' must be 'ok', 'retrying' or 'failed'; got ${got}`)
  }
  const checked = {
    instance: report.instance,
    version: checkNumber('version', report.version, { default: 1, min: 1 }),
    lastId: report.lastId === undefined ? undefined : checkId('lastId', report.lastId),
    state: report.state,
    match: checkQuery(report.match),
    error: report.error === undefined ? undefined : checkError(selector, report.error),
  }
  return { selector, checked }
}

/** Is apart from `checkReport`, because the web client has no room for it and leaves it to the server. */
export function checkInstance(
  instance: ProjectionReport['instance'],
): ProjectionReport['instance'] {
  if (instance === undefined) return undefined
  checkOptions(instance, ['id', 'isRunning', 'isHeartbeat'])
  const { id, isRunning, isHeartbeat = false } = instance
  if (typeof id !== 'string' || id === '' || id.length > projectionInstanceIdMax) {
    throw new ArgumentError(
      `The id of an instance must have 1 to ${projectionInstanceIdMax} characters; got ${describeValue(id)}`,
    )
  }
  if (typeof isRunning !== 'boolean' || typeof isHeartbeat !== 'boolean') {
    throw new ArgumentError("'isRunning' and 'isHeartbeat' must be true or false")
  }
  return { id, isRunning, isHeartbeat }
}

type ReportedError = NonNullable<ProjectionReport['error']>

function checkError(selector: CheckedTopics, error: ReportedError): ReportedError {
  checkOptions(error, ['message', 'attempts', 'event'])
  if (typeof error?.message !== 'string') {
    throw new ArgumentError(`'message' must be a string; got ${describeValue(error?.message)}`)
  }
  return {
    message: error.message.slice(0, errorTextMax),
    attempts: checkNumber('attempts', error.attempts, { default: 0, min: 0 }),
    event: error.event === undefined ? undefined : checkEvent(selector, error.event),
  }
}

function checkEvent(selector: CheckedTopics, event: FailedEvent): FailedEvent {
  nameBytes('topic', event?.topic)
  const { topic, id, sequence } = event
  if (!readsTopic(selector, topic)) {
    throw new ArgumentError(`The projection does not read '${topic}', the topic of its 'event'`)
  }
  return {
    topic,
    id: checkId('id', id),
    sequence: checkNumber('sequence', sequence, { default: 0, min: 0 }),
  }
}

function checkId(name: string, id: unknown): bigint {
  if (typeof id === 'bigint' && id >= 0n && id < beyondAllIds) return id
  throw new ArgumentError(`'${name}' must be the id of an event (bigint); got ${describeValue(id)}`)
}
