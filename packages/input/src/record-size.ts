/** Stops the reading of a record that cannot become an event, because parsing it would take much time and memory. */
import { InputError } from './input-error.js'
import { type TextOptions, lineBytesMax } from './text-options.js'

/** `bytes` is the size of the payload so far. */
export async function checkRecordSize(
  { recordBytesMax }: Partial<TextOptions>,
  bytes: number,
  placeOf: () => string,
  advice: string,
): Promise<void> {
  if (bytes <= lineBytesMax || recordBytesMax === undefined) return
  const bytesMax = await recordBytesMax()
  if (bytes <= bytesMax) return
  const size = `${Math.round(Math.max(bytesMax, lineBytesMax) / 1024 / 1024)} MiB`
  throw new InputError(`${placeOf()} has more than ${size}, which is too much for an event`, {
    advice: `${advice}. To store only one field, pass --data-field FIELD`,
  })
}
