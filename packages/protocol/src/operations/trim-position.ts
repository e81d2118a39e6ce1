/** The position of a trim, which its preview sends in the same way. */
import { type Position, type TrimOptions, systemClock } from '@goethe/core'
import {
  checkTrim,
  exactTrim,
  sentTrimPosition,
  textOfTime,
  timeOfTrim,
} from '@goethe/core/internal/arguments'
import { positionInputFromMessage, positionToMessage, timeToMessage } from '../convert/positions.js'
import { notEmpty } from '../errors/not-empty.js'
import type * as messages from '../messages.js'

export function trimPositionToMessage(topic: string, options: TrimOptions): messages.Position {
  const exact = exactTrim(options, systemClock())
  const time = timeOfTrim(checkTrim(topic, exact))
  return time === undefined
    ? positionToMessage(exact.before as Position)
    : timeToMessage(textOfTime(time, true))
}

export function trimOptionsFromMessage(before: messages.Position | undefined): TrimOptions {
  const at = notEmpty(positionInputFromMessage(before), "The field 'before'")
  return { before: sentTrimPosition(at) as TrimOptions['before'] }
}
