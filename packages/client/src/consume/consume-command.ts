/** One message from a consumer to its server. It collects commands until it is sent. */
import type { ConsumerOptions } from '@goethe/core'
import { checkQuery } from '@goethe/core/contract'
import {
  type ConsumeCommand,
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
}: ConsumeCommand): boolean {
  const count = acks.length + nacks.length + extensions.length + releases.length
  return credit === 0 && count === 0 && (begun ?? awaited ?? busy) === undefined
}

/** Creates the part of a message that opens or resumes an instance. */
export function consumeOpen(
  instance: Pick<
    messages.ConsumeOpen,
    'topic' | 'consumer' | 'maxInFlight' | 'instance' | 'received' | 'endsWithLog'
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
  } = options
  return create(messages.ConsumeOpenSchema, {
    ...instance,
    tellsBegun: true,
    tellsEnd: true,
    match: queryToMessage(checkQuery(match)),
    orderBy,
    inheritProgress: options.inheritProgress === true,
    ...(from !== undefined && { from: positionToMessage(from) }),
    ackTimeoutMs: BigInt(ackTimeoutMs),
    ...(retryDelayMs !== undefined && { retryDelayMs: BigInt(retryDelayMs) }),
    ...(retryDelayMsMax !== undefined && { retryDelayMsMax: BigInt(retryDelayMsMax) }),
    ...(maxAttempts !== undefined && { maxAttempts: BigInt(maxAttempts) }),
    ...(deadLetter !== undefined && { deadLetter }),
  })
}
