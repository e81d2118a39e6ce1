/** Finds where a trim would stop. */
import { isTimePosition } from '@goethe/core/internal'
import type { EventPage, StoredEvent } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { inLogOrderAfter } from '../server/places.js'
import { type RequestOptions, call } from '../server/request.js'

export interface TrimPreview {
  /** The first event that stays; null if none does. */
  readonly event: StoredEvent | null
  /** True if events before the time stay, because they have arrived after that one. */
  readonly keepsOlder: boolean
}

export async function previewTrim(
  topic: string,
  before: string,
  options: RequestOptions,
): Promise<TrimPreview> {
  if (!isTimePosition(before)) {
    const path = pathOf(['v1', 'topics', topic, 'seek'], { at: before })
    return { ...(await call<Pick<TrimPreview, 'event'>>(path, options)), keepsOlder: false }
  }
  const firstAfter = async (id: string, period: object): Promise<StoredEvent | null> => {
    const parameters = { ...period, from: inLogOrderAfter(id), limit: 1 }
    const path = pathOf(['v1', 'topics', topic, 'events'], parameters)
    return (await call<EventPage>(path, options)).events[0] ?? null
  }
  const event = await firstAfter('0', { since: before })
  const older = event && (await firstAfter(event.id, { until: before }))
  return { event, keepsOlder: older !== null }
}
