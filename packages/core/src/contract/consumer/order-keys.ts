import type { LogEvent } from '../api/log-event.js'

/** The values that keep an event in order, for 'topic' or the name of a tag. */
export function orderKeysOf(event: LogEvent, orderBy: string): string[] {
  return orderBy === 'topic'
    ? [event.topic]
    : event.tags.filter((tag) => tag.startsWith(`${orderBy}:`))
}
