import type { JSX } from 'preact'
import { agoText, timeText } from './time.js'

/** A time as its distance from now, with the date below. */
export function Moment({ time }: { time: string }): JSX.Element {
  return (
    <>
      {agoText(time)}
      <div class="quiet time">{timeText(time)}</div>
    </>
  )
}
