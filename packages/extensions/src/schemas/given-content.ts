/**
 * Lets the log recognize the retry of an append with a key. A schema may generate other defaults for the retry. So the
 * key gets the fingerprint of the events as the program gave them, before the schema ran.
 */
import type { AppendEntry, IdempotencyOptions, NewEvent, Payload } from '@goethe/core'
import {
  appendOptionNames,
  checkAppend,
  checkAppendAll,
  fingerprintOf,
} from '@goethe/core/internal/append'
import { plainCopy } from '@goethe/core/internal/arguments'
import { plainEvent } from '../new-events.js'

/** Returns the options of an append with an idempotency key, with a fingerprint. */
export function withGivenContent<Options extends IdempotencyOptions>(
  options: Options,
  entries: readonly AppendEntry[],
): Options {
  const { idempotencyKey, fingerprint } = options
  if (fingerprint !== undefined) return options
  const parts = checkAppendAll(entries, { idempotencyKey })
  return { ...plainCopy(options, appendOptionNames), fingerprint: fingerprintOf(parts) }
}

/** Returns the checked event, with a fingerprint if it has its own key. */
export function withGivenFingerprint(
  topic: string,
  given: Payload | NewEvent,
  checked: Payload | NewEvent,
): Payload | NewEvent {
  if (checked === given) return checked
  const { key, fingerprint, type, tags, data, payload } = given as NewEvent
  if (key === undefined || fingerprint !== undefined) return checked
  const alone = checkAppend(topic, { type, tags, data, payload }, undefined)
  return { ...plainEvent(checked as NewEvent), fingerprint: fingerprintOf([alone]) }
}
