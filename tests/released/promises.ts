/**
 * The parts that an interface offers or requires, one per line, such as `goethe read --from <>`. A
 * line that starts with `needs ` is something that a caller must pass.
 */
export type Promises = readonly string[]

/**
 * The lines of a list of all releases. Below its heading, such as `# 0.4`, each release has the
 * promises that it added, and a line `no longer needs …` for each requirement that it dropped.
 */
export type ReleasedList = readonly string[]

const heading = '# '
const needs = 'needs '
const noLonger = 'no longer '

/** Returns the changes that would break a caller of any release. */
export function broken(list: ReleasedList, present: Promises): string[] {
  const { offered, required, dropped } = parse(list)
  const now = new Set(present)
  const missing = [...offered]
    .filter(([line]) => !now.has(line))
    .map(([line, release]) => `missing: ${line} (promised since release ${release})`)
  const newNeeds = [...now]
    .filter((line) => line.startsWith(needs) && !required.has(line) && offered.has(parentOf(line)))
    .map((line) => {
      const release = dropped.get(line) ?? offered.get(parentOf(line))
      return `${line} (callers of release ${release} may leave it out)`
    })
  return [...missing, ...newNeeds]
}

/** Returns the lines that a release with these promises adds to the list. */
export function additionsTo(list: ReleasedList, promised: Promises): string[] {
  const { offered, required } = parse(list)
  const now = new Set(promised)
  const added = [...now].filter((line) =>
    line.startsWith(needs)
      ? !required.has(line) && !offered.has(parentOf(line))
      : !offered.has(line),
  )
  const dropped = [...required].filter((line) => !now.has(line) && now.has(parentOf(line)))
  return [...added, ...dropped.map((line) => `${noLonger}${line}`)]
}

interface Released {
  /** All that a release has offered, with the first such release. */
  readonly offered: Map<string, string>
  /** The requirements that no release has dropped. */
  readonly required: Set<string>
  /** The other requirements, with the release that dropped each. */
  readonly dropped: Map<string, string>
}

function parse(list: ReleasedList): Released {
  const released: Released = { offered: new Map(), required: new Set(), dropped: new Map() }
  let release = ''
  for (const line of list) {
    if (line.startsWith(heading)) release = line.slice(heading.length)
    else if (line.startsWith(needs)) released.required.add(line)
    else if (line.startsWith(noLonger)) released.dropped.set(line.slice(noLonger.length), release)
    else released.offered.set(line, release)
  }
  for (const line of released.dropped.keys()) released.required.delete(line)
  return released
}

/**
 * Returns what the requirement belongs to: the command of an argument, or the object of a field. A
 * requirement only breaks callers if that already existed.
 */
function parentOf(line: string): string {
  return line.slice(needs.length).replace(/[ .][^ .]*$/, '')
}
