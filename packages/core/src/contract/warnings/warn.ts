/**
 * Every warning goes through this file. A warning is a text that ends with its code in brackets. So the code reaches
 * `onWarning`, log files and the clients of a server, and no protocol needs a field for it.
 */
import type { GoetheErrorCode } from '../errors.js'
import type { WarningCode } from './warning-codes.js'

declare const console: Record<'warn' | 'error', (...values: unknown[]) => void>
declare const process: {
  env: Record<string, string | undefined>
  emitWarning(message: string, options: { code: string }): void
}

export interface WarnOptions {
  /** The warning comes once for this object, such as a log or a worker. Default: once in the process. */
  scope?: object | undefined
  /** Warnings with the same code and subject count as one. Default: the message. */
  subject?: string | undefined
  /** Gets the text in place of `console.warn`. */
  onWarning?: ((text: string) => void) | undefined
}

/** A scope gives no more warnings with one code than this, which bounds both the memory and the noise. */
const subjectsMax = 100

/** Gives a warning, unless it has come before or is silenced. The message must name the remedy. It never throws. */
export function warn(code: WarningCode, message: string, options?: WarnOptions): void {
  report(warningText(code, message), options)
}

/**
 * Reports trouble with a directory or a bucket as a warning of Node.js, unless it is silenced. Such trouble can end and
 * return, so the caller decides when it is news.
 */
export function emitWarning(code: WarningCode | GoetheErrorCode, message: string): void {
  if (!isSilenced(code as WarningCode)) process.emitWarning(message, { code })
}

/** The text of a warning, for a function of `warnOnce`. */
export function warningText(code: WarningCode, message: string): string {
  return `${message} [${code}]`
}

/** Returns a function that gives each warning once in its scope. It takes the texts of `warningText`, also from a server. */
export function warnOnce(
  onWarning?: (text: string) => void,
  scope: object = {},
): (text: string) => void {
  const options = { scope, onWarning }
  return (text) => report(text, options)
}

/**
 * Turns off the warnings with these codes in this thread or page, also for `onWarning`. Returns a function that undoes
 * the call. The environment variable `GOETHE_SILENCE_WARNINGS` takes such codes too, with commas between them.
 */
export function silenceWarnings(...codes: WarningCode[]): () => void {
  const { silenced } = sharedState()
  const list = codes.flat()
  silenced.add(list)
  return () => void silenced.delete(list)
}

/** Turns off one subject of a warning, for checks that ask `isExcused`. Returns a function that undoes the call. */
export function excuse(code: WarningCode, subject: string): () => void {
  return silenceWarnings(`${code} ${subject}` as WarningCode)
}

export function isExcused(code: WarningCode, subject: string): boolean {
  return isSilenced(`${code} ${subject}` as WarningCode)
}

/** A check that costs something asks this first. */
export function isSilenced(code: WarningCode): boolean {
  return [...sharedState().silenced, silencedByEnvironment()].some((list) => list.includes(code))
}

/** True once for each subject, and never for a silenced code. It bounds the work of a check that many calls could make. */
export function isFirstCheck(code: WarningCode, scope: object, subject: string): boolean {
  return !isSilenced(code) && isFirst(scope, `check of ${code}`, subject)
}

function report(text: string, { scope, subject = text, onWarning }: WarnOptions = {}): void {
  const code = /\[(GOETHE_\w+)\]$/.exec(text)?.[1] as WarningCode | undefined
  if ((code !== undefined && isSilenced(code)) || !isFirst(scope ?? globalThis, code, subject))
    return
  try {
    if (onWarning === undefined) console.warn(text)
    else onWarning(text)
  } catch (error) {
    // The work that has caused the warning must go on.
    console.error(text, error)
  }
}

function isFirst(scope: object, code: string | undefined, subject: string): boolean {
  const { given } = sharedState()
  const codes: SubjectsByCode = given.get(scope) ?? new Map()
  const subjects = codes.get(code) ?? new Set()
  if (subjects.has(subject) || subjects.size >= subjectsMax) return false
  given.set(scope, codes.set(code, subjects.add(subject)))
  return true
}

function silencedByEnvironment(): string[] {
  try {
    return process.env['GOETHE_SILENCE_WARNINGS']?.split(/[\s,]+/) ?? []
  } catch {
    // A browser has no environment, and Deno may forbid reading it.
    return []
  }
}

type SubjectsByCode = Map<string | undefined, Set<string>>

/** All copies of core in a program share this, and `directory-lock` reads it. So a later release must keep its shape. */
interface SharedState {
  readonly silenced: Set<readonly string[]>
  readonly given: WeakMap<object, SubjectsByCode>
}

function sharedState(): SharedState {
  const globals = globalThis as Record<symbol, SharedState | undefined>
  return (globals[Symbol.for('@goethe/core/warnings')] ??= {
    silenced: new Set(),
    given: new WeakMap(),
  })
}
