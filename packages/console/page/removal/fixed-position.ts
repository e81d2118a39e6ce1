import { isTimePosition, textOfTime, trimPositionOfText } from '@goethe/core/internal/arguments'
import { idText } from '../server/ids.js'
import { loadLastId } from '../server/last-id.js'
import { logNow } from '../server/log-time.js'
import type { RequestOptions } from '../server/request.js'

/** The position of a trim in a form that reaches no event which arrives later. */
export async function fixedPosition(before: string, options: RequestOptions): Promise<string> {
  const [lastId, now] = await Promise.all([loadLastId(options), logNow(options)])
  const value = valueOf(before, now)
  if (typeof value === 'number') return before
  if (value !== 'end' && isTimePosition(before)) return textOfTime(notAhead(value, now), true)
  return value === 'end' || value > lastId ? idText(lastId + 1n) : before
}

/** A time in the future would reach events that arrive after the preview. */
function notAhead(time: bigint, now: bigint): bigint {
  return time < now ? time : now
}

function valueOf(before: string, now: bigint): bigint | number | 'end' {
  const parsed = trimPositionOfText(before, now)
  if ('expected' in parsed) throw new Error(`The position must be ${parsed.expected}`)
  return parsed.value
}
