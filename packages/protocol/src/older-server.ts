/** Errors for requests that a server of an earlier version does not know. */
import { GoetheError, type ReadTopics } from '@goethe/core'
import { type SentAppend, hasNewEvents } from './append-codec.js'

/** The end of the refusal of each version that does not know the field `events`. */
const foundNoPayloads = 'got an empty array'

/** The end of the refusal of each version that skips a list of topics in a condition, or an idempotency key. */
const foundNoTopic = "at least one character; got ''"

/** The end of the refusal of each version that skips the recurrence of a scheduled event. */
const foundNoTime = "has either 'at' or 'delayMs'"

/** Part of the conflict of each version that skips the field `exists`, and sees only its `last_id`. */
const expectedNoEvent = 'was expected at event 0,'

/**
 * Returns the error to report for a refused append. A server that does not know types, tags,
 * metadata and `unless` complains about missing payloads, which the caller cannot understand. `who`
 * is the server in the message.
 */
export function explainRefusal(
  error: GoetheError,
  appends: readonly SentAppend[],
  who = 'The server',
): GoetheError {
  const { code, message, details } = error
  if (code === 'GOETHE_CONFLICT' && message.includes(expectedNoEvent)) {
    const isSkipped = appends.some(
      ({ topic, expect }) => topic === details.topic && expect === 'exists',
    )
    const what = "the expectation 'exists', which decide() uses too"
    return isSkipped ? unknownToServer(what, who, error) : error
  }
  if (code !== 'GOETHE_INVALID_ARGUMENT') return error
  if (message.endsWith(foundNoTopic) && appends[0]?.idempotency !== undefined) {
    return unknownToServer('idempotency keys', who, error)
  }
  if (message.endsWith(foundNoTopic) && appends.some(({ unless }) => Array.isArray(unless?.in))) {
    return unknownToServer('lists of topics', who, error)
  }
  if (message.endsWith(foundNoTime)) return unknownToServer("'cron' and 'everyMs'", who, error)
  if (!message.endsWith(foundNoPayloads)) return error
  if (appends.some(({ changes }) => changes !== undefined))
    return unknownToServer('scheduled events', who, error)
  if (!appends.some(hasNewEvents)) return error
  return unknownToServer(
    "types, tags and metadata of events, nor the condition 'unless'",
    who,
    error,
  )
}

/** Returns the error to report for a refused read. An earlier version skips a list of topics. */
export function explainReadRefusal(error: GoetheError, topics: ReadTopics): GoetheError {
  const isSkipped = Array.isArray(topics) && error.message === 'Which topics to read is missing'
  return isSkipped ? unknownToServer('lists of topics', undefined, error) : error
}

/** Throws the error of a checked redaction. An earlier version misses the reason in one with settings. */
export function throwRedactError(error: unknown, who?: string): never {
  const missesReason = error instanceof Error && error.message.startsWith("'reason' is a text")
  throw missesReason ? unknownToServer("'keepTags' and 'dryRun'", who) : error
}

/** Creates the error for a request that a server of an earlier version would misunderstand. */
export function unknownToServer(
  what: string,
  who = 'The server',
  cause?: GoetheError,
): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `${who} runs an earlier version of Goethe, which does not know ${what}: upgrade it`,
    { cause, details: { needsNewerServer: true } },
  )
}
