import type { AppendEntry, AppendOptions, NewEvent, Payload, ScheduleEntry } from '@goethe/core'
import {
  appendEntryFields,
  appendOptionNames,
  scheduleEntryFields,
} from '@goethe/core/internal/append'
import { plainCopy } from '@goethe/core/internal/arguments'
import { mapEvents } from './new-events.js'

/** Only a scheduled event can have its own topic. */
type Replace = (event: Payload | NewEvent, ownTopic?: string) => Payload | NewEvent

/**
 * Returns the options of an append, with each scheduled event replaced by what a function returns for it. Wrong
 * options stay as they are, so that the log refuses them.
 */
export function mapScheduled(
  options: AppendOptions | undefined,
  replace: Replace,
): AppendOptions | undefined {
  if (!Array.isArray(options?.schedule)) return options
  return {
    ...plainCopy(options, appendOptionNames),
    schedule: mapSchedule(options.schedule, replace),
  }
}

/** Returns an entry of `appendAll`, with its appended and its scheduled events replaced. */
export function mapEntry(entry: AppendEntry, replace: Replace): AppendEntry {
  const copy = plainCopy(entry, appendEntryFields)
  if (Array.isArray(copy.schedule)) copy.schedule = mapSchedule(copy.schedule, replace)
  copy.payloads = mapEvents(copy.payloads, replace)
  return copy
}

function mapSchedule(entries: readonly ScheduleEntry[], replace: Replace): ScheduleEntry[] {
  return entries.map((entry) => {
    if (entry?.event === undefined) return entry
    return { ...plainCopy(entry, scheduleEntryFields), event: replace(entry.event, entry.topic) }
  })
}
