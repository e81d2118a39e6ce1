/**
 * Asks a log whether events have gone from some topics. Its response is a *version*: a token to compare with a later
 * one. Each engine makes its own tokens.
 */
import { type AbortSignalLike, unlessAborted } from '../api/abort-signal.js'
import type { FoldLog } from '../api/decision-api.js'
import type { ReadTopics } from '../api/read-api.js'
import { abortedError } from '../errors.js'
import { trimmedMark } from '../history/completeness.js'

export interface Version {
  /** The point in the log's history. */
  readonly point: string
  /** Changes when the topics lose events. The text before its first '.' stands for their redactions. */
  readonly removals: string
  /** Whether the log has gone through the point of the version before. */
  readonly includes?: boolean | undefined
}

/** Linearizable. Resolves to undefined if the log cannot tell. */
export async function versionOf(
  log: FoldLog,
  topics: ReadTopics,
  before: Version | undefined,
  signal: AbortSignalLike | undefined,
): Promise<Version | undefined> {
  if (signal?.aborted) throw abortedError(signal)
  const asked = log.history({ of: topics, includes: before?.point })
  const result = await (signal ? unlessAborted(asked, signal) : asked)
  return result.removals === undefined ? undefined : (result as Version)
}

/**
 * What may have happened between two versions:
 *
 * - `trim`: topics have lost their first events, or all. Another member, or a reopened log, gives this too.
 * - `any`: also redactions.
 * - `history`: the log is another one.
 */
export function changeBetween(
  before: Version | undefined,
  now: Version | undefined,
): 'none' | 'trim' | 'any' | 'history' {
  if (before === undefined || now === undefined) return 'any'
  if (now.includes === false) return 'history'
  if (now.removals === before.removals) return 'none'
  return now.includes === true && redactionsOf(now) === redactionsOf(before) ? 'trim' : 'any'
}

export function hasRedactions({ removals }: Version): boolean {
  return !removals.startsWith('0-')
}

export function redactionsOf({ removals }: Version): string {
  return removals.split('.')[0]!
}

/** True if a trim has removed events of one of the topics. Release 0.14 tells that only for named ones. */
export function hasTrims({ removals }: Version): boolean {
  return removals.endsWith(trimmedMark)
}
