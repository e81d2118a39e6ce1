/** One message from a consumer to its server. It collects commands until it is sent. */
import type { ConsumerOptions } from '@goethe/core'
import { checkQuery } from '@goethe/core/contract'
import {
  type ConsumeCommand,
  type ConsumeReport,
  create,
  messages,
  positionToMessage,
  queryToMessage,
} from '@goethe/protocol'

export function emptyCommand(): ConsumeCommand {
  return { credit: 0, acks: [], nacks: [], extends: [], releases: [] }
}

/** True if the message has no commands. */
export function isEmpty({
  credit,
  acks,
  nacks,
  extends: extensions,
  releases,
  begun,
  awaited,
  busy,
  busyCount,
  ping,
  withdraw,
}: ConsumeCommand): boolean {
  const count = acks.length + nacks.length + extensions.length + releases.length
  return (
    credit === 0 &&
    count === 0 &&
    (begun ?? awaited ?? busy ?? busyCount ?? ping ?? withdraw) === undefined
  )
}

/** Creates the part of a message that opens or resumes an instance. */
export function consumeOpen(
  instance: Pick<
    messages.ConsumeOpen,
    'topic' | 'consumer' | 'maxInFlight' | 'instance' | 'received' | 'endsWithLog' | 'workerId'
  >,
  options: ConsumerOptions,
  ackTimeoutMs: number,
): messages.ConsumeOpen {
  const {
    match,
    orderBy = '',
    from,
    retryDelayMs,
    retryDelayMsMax,
    maxAttempts,
    deadLetter,
    limit,
    priority = 0,
  } = options
  return create(messages.ConsumeOpenSchema, {
    ...instance,
    tellsBegun: true,
    tellsEnd: true,
    match: queryToMessage(checkQuery(match)),
    orderBy,
    inheritProgress: options.inheritProgress === true,
    delayFirstRetry: options.delayFirstRetry === true,
    ...(limit !== undefined && {
      limit: {
        name: limit.name,
        concurrency: limit.concurrency ?? 0,
        count: limit.count ?? 0,
        perMs: BigInt(limit.perMs ?? 0),
        priority,
      },
    }),
    ...(from !== undefined && { from: positionToMessage(from) }),
    ackTimeoutMs: BigInt(ackTimeoutMs),
    ...(retryDelayMs !== undefined && { retryDelayMs: BigInt(retryDelayMs) }),
    ...(retryDelayMsMax !== undefined && { retryDelayMsMax: BigInt(retryDelayMsMax) }),
    ...(maxAttempts !== undefined && { maxAttempts: BigInt(maxAttempts) }),
    ...(deadLetter !== undefined && { deadLetter }),
  })
}

/** Names an option that the server would ignore, judging by its first report. */
export function unknownOption(
  options: ConsumerOptions,
  selects: boolean,
  report: ConsumeReport,
): string | undefined {
  if (selects && report.selects !== true) return "the options 'match' and 'orderBy'"
  if (options.inheritProgress === true && report.knowsInheritance !== true)
    return "the option 'inheritProgress'"
  if (report.knowsLimits === true) return undefined
  if (options.limit !== undefined) return "the option 'limit'"
  return options.delayFirstRetry === true ? "the option 'delayFirstRetry'" : undefined
}
