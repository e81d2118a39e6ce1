/** A scheduled event as the server lists it. */
import { durationText } from '../parts/quantity.js'
import type { StoredEvent } from '../server/answers.js'

interface Condition {
  readonly match?: readonly { types?: readonly string[]; tags?: readonly string[] }[]
  readonly in: string | readonly string[] | { readonly prefix: string }
  readonly after: string
}

export interface ScheduledEvent extends Pick<
  StoredEvent,
  'topic' | 'type' | 'tags' | 'payload' | 'payloadBase64'
> {
  readonly key: string
  readonly at: string
  readonly position: string
  readonly unless?: Condition
  readonly recurrence?:
    | { readonly cron: string; readonly timeZone: string }
    | { readonly everyMs: number }
}

export function recurrenceText({ recurrence }: ScheduledEvent): string {
  if (recurrence === undefined) return ''
  return 'cron' in recurrence
    ? `${recurrence.cron} in ${recurrence.timeZone}`
    : `every ${durationText(recurrence.everyMs)}`
}

/** Describes the events that prevent this one, such as 'OrderPaid with order:17 in payments'. */
export function conditionText({ topic, unless }: Pick<ScheduledEvent, 'topic' | 'unless'>): string {
  if (unless === undefined) return ''
  const { match = [{}], in: topics, after } = unless
  const items = match.map(({ types = ['any event'], tags }) => {
    return types.join(' or ') + (tags === undefined ? '' : ` with ${tags.join(' and ')}`)
  })
  const place = topics === topic ? '' : ` in ${topicsText(topics)}`
  return items.join(', or ') + place + (after === '0' ? '' : ` after ${after}`)
}

function topicsText(topics: Condition['in']): string {
  if (typeof topics === 'string') return topics === '*' ? 'any topic' : topics
  return 'prefix' in topics ? `${topics.prefix}*` : topics.join(', ')
}
