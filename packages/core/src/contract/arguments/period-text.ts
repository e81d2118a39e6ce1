/**
 * The page token of a *period*, which is a read that selects events by their times. It names the last event of a page,
 * and follows `after:` or `before:` in URLs and programs:
 *
 *     ID         The log looks the event up.
 *     ID@TIME    The event has this time, in ISO 8601. So it need not exist any more.
 *     0ID        The same for an event whose id tells its time, as 20 digits.
 *     ID@log     The period continues in log order. `;since=TIME` or `;until=TIME` may follow: the time that its first
 *                page had in `from`.
 */
import { eventIdOfText } from './position-text.js'
import { dateOf, nanosecondsPerMs, roundDown } from '../clock.js'
import { timeOfText } from '../text/date-text.js'
import { nearestTime, timeMin } from './time-range.js'

/** The event from which a period continues. Without its time, the log has to look it up. */
export interface PeriodEvent {
  readonly id: bigint
  readonly time?: Date | undefined
}

export interface NamedEvent {
  readonly event: PeriodEvent
  readonly inLogOrder: boolean
  readonly bounds?: { readonly since?: bigint; readonly until?: bigint }
}

const paddedDigits = 20

/** Numbers with fewer digits would be sequences. */
const idDigitsMin = 17

export function textOfPeriodEvent({ id, time }: PeriodEvent, inLogOrder = false): string {
  const digits = String(id).padStart(idDigitsMin, '0')
  if (inLogOrder) return `${digits}@log`
  if (time === undefined) return digits
  const isShort = digits.length < paddedDigits && time.getTime() === Number(id / nanosecondsPerMs)
  return isShort ? digits.padStart(paddedDigits, '0') : `${digits}@${time.toISOString()}`
}

/** Returns undefined for a bare id, and for invalid text. */
export function periodEventOfText(token: string): NamedEvent | undefined {
  const [, digits = '', rest] = /^(\d+)(?:@(.+))?$/.exec(token) ?? []
  const parsed = eventIdOfText(digits)
  if ('expected' in parsed) return undefined
  const id = parsed.value
  if (rest === 'log') return { event: { id }, inLogOrder: true }
  if (rest === undefined) {
    const isPadded = digits.length === paddedDigits && digits.startsWith('0')
    return isPadded ? { event: { id, time: dateOf(id) }, inLogOrder: false } : undefined
  }
  const [, name, text] = /^log;(since|until)=(.+)$/.exec(rest) ?? []
  const time = timeOfText(text ?? rest)
  if (name !== undefined && 'value' in time)
    return { event: { id }, inLogOrder: true, bounds: { [name]: nearestTime(time.value) } }
  if ('expected' in time || time.value < timeMin) return undefined
  return { event: { id, time: dateOf(time.value) }, inLogOrder: false }
}

/**
 * A time in UNIX nanoseconds as text, which tells it from an id. With three decimals, it stands for its whole
 * millisecond, and otherwise it is exact.
 */
export function textOfTime(time: bigint, isMillisecond = false): string {
  const text = dateOf(time).toISOString()
  if (isMillisecond) return text
  return `${text.slice(0, -1)}${String(time - roundDown(time)).padStart(6, '0')}Z`
}

/**
 * The position of a trim in a request. A client of release 0.14 sends this text for each time before 1970. It must remove
 * nothing, as it did there, because events before 1970 may be younger than the time that the caller meant.
 */
export function sentTrimPosition<Position>(position: Position): Position | string {
  return position === textOfTime(0n) ? textOfTime(timeMin, true) : position
}
