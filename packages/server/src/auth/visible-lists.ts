/**
 * Lists of topics and cursors, restricted to some patterns. Each pattern selects one range of the
 * log's own lists, and the ranges do not overlap. They are read one after the other, in the order
 * of the log's lists, until a page is full. Entries between the ranges are never read.
 * The cursors over several topics are one more range, which the log filters.
 * Its option `among` names the topics within which such a cursor must read, so `[]` leaves them all out.
 */
import type { CursorDescription, OwnCursorsOptions, TopicsOptions } from '@goethe/core'
import { checkCursors, checkTopics, nameOfPrefix } from '@goethe/core/internal/arguments'
import type { ServedLog } from '../store/served-log.js'
import type { TopicPattern } from '../grants.js'

/**
 * Returns a page of the topics that match one of the patterns. Throws ArgumentError for invalid
 * options.
 */
export async function topicsWithin(
  log: ServedLog,
  patterns: readonly TopicPattern[],
  options: TopicsOptions = {},
): Promise<string[]> {
  const { prefix, after, limit, ...filters } = checkTopics(options)
  const ranges = patterns
    .map((pattern) => common(pattern, prefix))
    .filter((pattern) => pattern !== undefined)
    .map((pattern) => ({ pattern, start: 'topic' in pattern ? pattern.topic : pattern.prefix }))
  const found: string[] = []
  for (const { pattern, start } of remaining(ranges, after)) {
    const left = limit - found.length
    if (left === 0) break
    if ('prefix' in pattern) {
      found.push(...(await log.topics({ prefix: start, after, ...filters, limit: left })))
      continue
    }
    // A topic sorts before all longer names that start with its name, so it is the first result.
    const isPassed = after !== undefined && compareText(start, after) <= 0
    const [first] = isPassed ? [] : await log.topics({ prefix: start, ...filters, limit: 1 })
    if (first === start) found.push(first)
  }
  return found
}

/**
 * Returns a page of the cursors whose topics match one of the patterns. Throws ArgumentError for
 * invalid options.
 */
export async function cursorsWithin(
  log: ServedLog,
  patterns: readonly TopicPattern[],
  { prefix = '', consumer, markPlain, among, ...options }: Omit<OwnCursorsOptions, 'topic'>,
  isVisible: (topics: string) => boolean,
): Promise<CursorDescription[]> {
  const { after, limit } = checkCursors(options)
  // Cursors are listed in the order of `topic:consumer`.
  const ranges = patterns
    .map((pattern) => common(pattern, prefix))
    .filter((pattern) => pattern !== undefined)
    .map((pattern): { pattern: OwnCursorsOptions; start: string } => {
      if ('prefix' in pattern) return { pattern, start: pattern.prefix }
      // The cursors over several topics have their own range.
      return { pattern: { topic: pattern.topic, among: [] }, start: `${pattern.topic}:` }
    })
  // The prefix '' has all cursors, and a caller that asks for a prefix wants those of its topics.
  if (prefix === '' && ranges.length > 0 && ranges.every(({ start }) => start !== '')) {
    ranges.push({ pattern: { among }, start: nameOfPrefix('') })
  }
  const key = after && `${after.topic}:${after.consumer}`
  const found: CursorDescription[] = []
  for (const { pattern } of remaining(ranges, key)) {
    // The range of `jobs/*` also has the cursors of `jobs/dead-letters`, which belong to `jobs`.
    for (let from = after; found.length < limit;) {
      const left = limit - found.length
      const page = await log.cursors({ ...pattern, consumer, markPlain, after: from, limit: left })
      found.push(...page.filter(({ topic }) => isVisible(topic)))
      if (page.length < left) break
      from = page.at(-1)
    }
  }
  return found
}

/** Returns the pattern of the topics that match `pattern` and start with `prefix`. */
function common(pattern: TopicPattern, prefix: string): TopicPattern | undefined {
  if ('topic' in pattern) return pattern.topic.startsWith(prefix) ? pattern : undefined
  if (pattern.prefix.startsWith(prefix)) return pattern
  return prefix.startsWith(pattern.prefix) ? { prefix } : undefined
}

/** Returns the ranges in order, without those that end before `after`. */
function remaining<Range extends { start: string }>(
  ranges: readonly Range[],
  after: string | undefined,
): Range[] {
  const sorted = [...ranges].sort((a, b) => compareText(a.start, b.start))
  if (after === undefined) return sorted
  return sorted.filter(({ start }) => after.startsWith(start) || compareText(start, after) > 0)
}

/** Compares by bytes, like the store. JavaScript compares strings differently. */
function compareText(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b))
}
