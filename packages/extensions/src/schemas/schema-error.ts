import { ArgumentError } from '@goethe/core'
import type { SchemaIssue } from '@goethe/core'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { nameOf } from './verdict.js'

/** Issues that a message names; `issues` has all of them. */
const namedIssuesMax = 5

/** Reports data that does not match the schema of its event's type. */
export class SchemaError extends Error {
  override readonly name = 'SchemaError'
  /** What the schema's library found: a message and a path for each fault. */
  readonly issues: readonly StandardSchemaV1.Issue[]

  /** `subject` says whose data it is, as the beginning of a sentence. */
  constructor(subject: string, issues: readonly StandardSchemaV1.Issue[], advice?: string) {
    const named = [...issues]
      .slice(0, namedIssuesMax)
      .map((issue) => `${nameOf(issue)}: ${issue.message}`)
    const more = issues.length > named.length ? [`${issues.length - named.length} more`] : []
    const text = `${subject} does not match its schema: ${[...named, ...more].join('; ')}`
    super(advice === undefined ? text : `${text}. ${advice}`)
    this.issues = issues
  }
}

/** Reports an event that newer code has written. The event is not faulty, but this program cannot read its data. */
export class NewerVersionError extends SchemaError {
  /** The type of the event. */
  readonly type: string
  /** The version of the event. Projections recognize the error by this field. */
  readonly newerVersion: number

  constructor(subject: string, type: string, newerVersion: number, presentVersion: number) {
    const message =
      `version ${newerVersion} (number) is unknown; the present one is ${presentVersion}. ` +
      "Newer code has written the event. To read it, add its version with 'prepare' or 'next'"
    super(subject, [{ message, path: [] }])
    this.type = type
    this.newerVersion = newerVersion
  }
}

/** Turns a SchemaError into the error of an append. Other errors stay as they are. */
export function asRefusal(error: unknown): unknown {
  if (!(error instanceof SchemaError)) return error
  const issues = Array.from(error.issues, plainIssue)
  return new ArgumentError(error.message, { cause: error, issues })
}

/** Leaves out what a library adds to an issue, such as the data itself. */
function plainIssue({ message, path = [] }: StandardSchemaV1.Issue): SchemaIssue {
  // The path of arktype is a subclass of Array, which `map` cannot construct.
  const keys = Array.from(path, (segment) => (typeof segment === 'object' ? segment.key : segment))
  return { message, path: keys.map((key) => (typeof key === 'number' ? key : String(key))) }
}

/** Adds a sentence to an ArgumentError, and keeps its issues. Other errors stay as they are. */
export function withAdvice(error: unknown, advice: string): unknown {
  if (!(error instanceof ArgumentError)) return error
  const { message, issues } = error
  return new ArgumentError(`${message}. ${advice}`, { cause: error, ...(issues && { issues }) })
}
