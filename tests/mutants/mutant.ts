/** A plausible bug of one line. Paths begin at the root of the repository. */
export interface Mutant {
  /** Says the bug. */
  readonly name: string
  /** The promise that the bug breaks: its name in docs/reference/guarantees.md, or one of `otherPromises`. */
  readonly promise: string
  readonly file: string
  /** Text that the file has exactly once. */
  readonly before: string
  readonly after: string
  /** The test files that should notice the bug. Without any, only `--search` finds one. */
  readonly tests: readonly string[]
  /** A part of the titles of the tests to run, if the files take long. Each of them then has 30 seconds. */
  readonly title?: string
}

/** Promises that other pages than docs/reference/guarantees.md give. */
export const otherPromises: readonly string[] = [
  'Rights are checked',
  'Costs follow the work',
  'Handled work does not come again',
  'Retries back off',
  'The length of a queue is right',
  'A crashing job fails alone',
  'Readers get the declared shape',
  'Input is not taken for something else',
  'An upgrade keeps the log working',
]

/** Returns the source with the bug. Throws unless the edit fits in exactly one place. */
export function mutate(source: string, { file, before, after }: Mutant): string {
  if (before === after) throw new Error('The edit changes nothing')
  const parts = source.replaceAll('\r\n', '\n').split(before)
  if (parts.length === 2) return parts.join(after)
  throw new Error(`${file} has this text ${parts.length - 1} times, and not once: ${before}`)
}
