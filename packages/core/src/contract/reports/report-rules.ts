/** What every engine does alike when it stores the report of a projection. */
import type { ProjectionDescription } from '../api/projection-api.js'
import type { ReadTopics } from '../api/read-api.js'
import { type CheckedTopics, topicsArgument } from '../arguments/position.js'
import { GoetheError } from '../errors.js'
import { projectionsMax } from '../limits.js'
import { contentHash } from '../format/content-hash.js'
import { bytesOfText } from '../text/utf8.js'

export const goneMessage = 'The event is redacted or removed, so the log keeps no message about it'

/** The order of a list does not change a projection. */
export function listedTopics(selector: CheckedTopics): ReadTopics {
  return selector.type === 'list' ? [...selector.topics].sort() : topicsArgument(selector)
}

type Named = Pick<ProjectionDescription, 'name' | 'topics'>

/** The order of `projections()`: by name, and then by topics. */
export function byNameAndTopics(one: Named, other: Named): number {
  const compare = (first: string, second: string): number =>
    Number(first > second) - Number(first < second)
  return (
    compare(one.name, other.name) ||
    compare(JSON.stringify(one.topics), JSON.stringify(other.topics))
  )
}

export const reportConsumerPrefix = '.projection/'

/**
 * The consumer whose cursor over all topics has the report in a store and in an export. It has hashes, because the
 * topics and the name may be longer than the name of a consumer.
 */
export function reportConsumer(topics: ReadTopics, name: string): string {
  const texts = [JSON.stringify(topics), name]
  return (
    reportConsumerPrefix +
    texts.map((text) => contentHash(bytesOfText(text)).toString(16)).join('-')
  )
}

export function tooManyProjections(): GoetheError {
  return new GoetheError(
    'GOETHE_LIMIT',
    `The log lists ${projectionsMax} projections already; remove those that no longer run`,
  )
}
