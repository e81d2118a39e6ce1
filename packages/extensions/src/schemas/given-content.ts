import type { AppendEntry, IdempotencyOptions, NewEvent, Payload } from '@goethe/core'
import { appendOptionNames, checkAppendAll, plainCopy } from '@goethe/core/contract'
import { fingerprintOf } from '@goethe/core/internal'
import { plainEvent } from '../new-events.js'
import { mapEntry } from '../scheduled-events.js'

/**
 * Returns the options of an append with a key, with the fingerprint of the events as the program gave them. A
 * schema may generate other defaults for a retry.
 */
export function withGivenContent<Options extends IdempotencyOptions>(
  options: Options,
  entries: readonly AppendEntry[],
): Options {
  const { idempotencyKey, fingerprint } = options
  if (fingerprint !== undefined) return options
  const parts = checkAppendAll(
    entries.map((entry) => mapEntry(entry, asText)),
    { idempotencyKey },
  )
  return { ...plainCopy(options, appendOptionNames), fingerprint: fingerprintOf(parts) }
}

/** A schema may take values that JSON refuses or leaves empty. */
function asText(event: Payload | NewEvent): Payload | NewEvent {
  const { data } = event as NewEvent
  if (data === undefined) return event
  const payload = JSON.stringify(data, (_, value: unknown) => {
    if (typeof value === 'bigint' || value instanceof RegExp) return String(value)
    return value instanceof Map || value instanceof Set ? [...value] : value
  })
  return { ...plainEvent(event as NewEvent), data: undefined, payload }
}
