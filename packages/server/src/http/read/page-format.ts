/** Pages of events: in Goethe's own JSON, or as a batch of CloudEvents. */
import type { LogEvent } from '@goethe/core'
import { cloudEventOf, jsonOfCloudEvent } from '@goethe/extensions/cloudevents'
import { type PayloadFormat, eventJson } from '../call/event-json.js'
import type { Warnings } from '../call/answer-warning.js'

export interface PageFormat {
  readonly mediaType: string
  readonly start: string
  event(event: LogEvent): string
  /** `next` is the position at which the next page begins; undefined on the last page. */
  end(next: string | undefined, point?: string, isChecked?: true): string
}

export function jsonPage(payload: PayloadFormat, { warnings }: Warnings = {}): PageFormat {
  return {
    mediaType: 'application/json',
    start: '{"events":[',
    event: (event) => eventJson(event, payload),
    end: (next, point, isChecked) =>
      (next ?? point ?? isChecked ?? warnings) === undefined
        ? ']}'
        : `],${JSON.stringify({ next, point, isChecked, warnings }).slice(1)}`,
  }
}

/** A batch has no place for `next`. Clients continue after the attribute `goetheid` of its last event. */
export const cloudEventsPage: PageFormat = {
  mediaType: 'application/cloudevents-batch+json',
  start: '[',
  event: (event) => jsonOfCloudEvent(cloudEventOf(event)),
  end: () => ']',
}
