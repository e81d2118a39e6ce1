/** Stops the reading of a record that cannot become an event, because parsing it would take much time and memory. */
import { InputError } from '../input-error.js'
import { type TextOptions, lineBytesMax } from './text-options.js'

/** `bytes` is the size of the payload so far. Returns false if the reader must pass over the record. */
export async function checkRecordSize(
  { recordBytesMax, onLargeValue }: Partial<TextOptions>,
  bytes: number,
  placeOf: () => string,
  advice: string,
): Promise<boolean> {
  if (bytes <= lineBytesMax || recordBytesMax === undefined) return true
  const bytesMax = await recordBytesMax()
  if (bytes <= bytesMax) return true
  const size = `${Math.round(Math.max(bytesMax, lineBytesMax) / 1024 / 1024)} MiB`
  const error = new InputError(
    `${placeOf()} has more than ${size}, which is too much for an event`,
    {
      advice: `${advice}. To store only one field, pass --data-field FIELD`,
    },
  )
  if (onLargeValue === undefined) throw error
  onLargeValue(error)
  return false
}
