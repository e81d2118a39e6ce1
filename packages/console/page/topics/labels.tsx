import type { JSX } from 'preact'
import { linkTo } from '../parts/route.js'
import type { StoredEvent } from '../server/answers.js'
import { textOfTags } from './tag-list.js'

interface LabelsProps {
  readonly event: Pick<StoredEvent, 'type' | 'tags'>
  /** Where the links search; undefined for all topics. */
  readonly topic: string | undefined
  /** A row only counts further tags. */
  readonly tagsMax?: number
}

/** The type of an event, and its tags as links to the events that have them. */
export function Labels({
  event: { type, tags = [] },
  topic,
  tagsMax = Infinity,
}: LabelsProps): JSX.Element {
  const place = topic === undefined ? ['events'] : ['topics', topic]
  return (
    <div class="label-list">
      {type !== undefined && <b title={type}>{type}</b>}
      {tags.slice(0, tagsMax).map((tag) => (
        <a key={tag} href={linkTo(place, { tags: textOfTags([tag]) })} title={tag}>
          {tag}
        </a>
      ))}
      {tags.length > tagsMax && <span class="quiet">+{tags.length - tagsMax}</span>}
    </div>
  )
}
