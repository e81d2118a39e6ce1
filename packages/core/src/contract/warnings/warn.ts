/**
 * Every warning goes through this file. A warning is a text that ends with its code in brackets. So the code reaches
 * `onWarning`, log files and the clients of a server, and no protocol needs a field for it.
 */
import type { WarningCode } from './warning-codes.js'

declare const console: Record<'warn' | 'error', (...values: unknown[]) => void>
declare const process: { env: Record<string, string | undefined> }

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

/** The text of a warning, for a function of `warnOnce`. */
export function warningText(code: WarningCode, message: string): string {
  return `${message} [${code}]`
}

/** Returns a function that gives each warning once. It takes the texts of `warningText`, also from a server. */
export function warnOnce(onWarning?: (text: string) => void): (text: string) => void {
  const options = { scope: {}, onWarning }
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

/** A check that costs something asks this first. */
export function isSilenced(code: WarningCode): boolean {
  return [...sharedState().silenced, silencedByEnvironment()].some((list) => list.includes(code))
}

function report(text: string, { scope, subject = text, onWarning }: WarnOptions = {}): void {
  // A server of an earlier release sends no code.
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

/** All copies of core in a program share this, so a later release must keep its shape. */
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
