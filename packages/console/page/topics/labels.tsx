import type { JSX } from 'preact'
import { linkTo } from '../parts/route.js'
import type { StoredEvent } from '../server/answers.js'
import { linkToAllEvents } from './event-links.js'
import { textOfTags } from './tag-list.js'

interface LabelsProps {
  readonly event: Pick<StoredEvent, 'topic' | 'type' | 'tags'>
  /** Where the links search; by default, as widely as the user may read. */
  readonly topic?: string | undefined
  /** A row only counts further tags. */
  readonly tagsMax?: number
}

/** The type of an event, and its tags as links to the events that have them. */
export function Labels({
  event: { topic: own, type, tags = [] },
  topic,
  tagsMax = Infinity,
}: LabelsProps): JSX.Element {
  const linkOf = (tag: string): string => {
    const query = { tags: textOfTags([tag]) }
    return topic === undefined ? linkToAllEvents(own, query) : linkTo(['topics', topic], query)
  }
  return (
    <div class="label-list">
      {type !== undefined && <b title={type}>{type}</b>}
      {tags.slice(0, tagsMax).map((tag) => (
        <a key={tag} href={linkOf(tag)} title={tag}>
          {tag}
        </a>
      ))}
      {tags.length > tagsMax && <span class="quiet">+{tags.length - tagsMax}</span>}
    </div>
  )
}
