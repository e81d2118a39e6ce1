/**
 * The parts that an interface offers or requires, one per line, such as `goethe read --from <>`. A
 * line that starts with `needs ` is something that a caller must pass.
 */
export type Promises = readonly string[]

const needs = 'needs '

/** Returns the changes that would break a caller of the release. */
export function broken(released: Promises, present: Promises): string[] {
  const before = new Set(released)
  const now = new Set(present)
  const missing = [...before].filter((line) => !line.startsWith(needs) && !now.has(line))
  const newNeeds = [...now].filter(
    (line) => line.startsWith(needs) && !before.has(line) && before.has(parentOf(line)),
  )
  return [...missing.map((line) => `lacks ${line}`), ...newNeeds]
}

/**
 * Returns what the requirement belongs to: the command of an argument, or the object of a field. A
 * requirement only breaks callers if that already existed.
 */
function parentOf(line: string): string {
  return line.slice(needs.length).replace(/[ .][^ .]*$/, '')
}
