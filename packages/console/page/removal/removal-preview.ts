/** Asks the log what a trim or a retention would remove. */
import { countText, plural } from '../parts/quantity.js'
import { timeText } from '../parts/time.js'
import type { Retention } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { type RequestOptions, call, ignoring } from '../server/request.js'

/** Core's `RemovalPreview` as JSON. */
export interface RemovalPreview {
  readonly count: number
  readonly keptCount: number
  readonly throughSequence: number
  readonly beforeId: string
  readonly earliestTime?: string
  readonly latestTime?: string
  readonly delayedCount: number
  readonly heldBy?: string
  readonly leavesOlder: boolean
  readonly deadLetterCount: number
}

/** Resolves with null if there is no such topic. */
export async function previewRemoval(
  topic: string,
  removal: Retention | { before: string },
  options: RequestOptions,
): Promise<RemovalPreview | null> {
  const path = pathOf(['v1', 'topics', topic, 'removal-preview'], { ...removal })
  const asking = call<RemovalPreview>(path, options)
  return (await asking.catch(ignoring('GOETHE_TOPIC_NOT_FOUND'))) ?? null
}

/** Such as '3 events of 10, all before #4, from 2026-01-01 12:00:00 to 2026-01-31 12:00:00'. */
export function extentText(preview: RemovalPreview): string {
  const { count, keptCount, throughSequence, earliestTime, latestTime } = preview
  if (count === 0) return 'no event'
  const which = keptCount === 0 ? ': all of them' : `, all before #${throughSequence + 1}`
  const span =
    earliestTime && latestTime ? `, from ${timeText(earliestTime)} to ${timeText(latestTime)}` : ''
  return `${plural(count, 'event')} of ${countText(count + keptCount)}${which}${span}`
}

export function letterText({ deadLetterCount: count }: RemovalPreview): string | false {
  return (
    count > 0 &&
    `It removes ${plural(count, 'dead letter')}. Those that nobody has retried or discarded count as lost.`
  )
}
