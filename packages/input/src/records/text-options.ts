import { constants } from 'node:buffer'
import type { InputError } from '../input-error.js'

/**
 * The longest line. The log's own limit for an event is the same, and longer input probably has no
 * lines.
 */
export const lineBytesMax = 16 * 1024 * 1024
/**
 * The longest JSON that describes an event. Escapes can make a payload six times as long, and a server may accept larger
 * events than the default. So this is the longest line that `goethe export` can write.
 */
export const describingBytesMax = constants.MAX_STRING_LENGTH

/** What the readers of lines and of JSON need to know about their text. */
export interface TextOptions {
  /** The name of the input in messages. */
  readonly name: string
  /** How many lines of the input precede the text. */
  readonly linesBefore: number
  /** The size of the longest record. */
  readonly bytesMax: number
  /** Returns the size of the largest event, if whole records become payloads. */
  readonly recordBytesMax?: (() => Promise<number>) | undefined
  /** Gets the error of a larger JSON value, which the reader then passes over. */
  readonly onLargeValue?: ((error: InputError) => void) | undefined
}
