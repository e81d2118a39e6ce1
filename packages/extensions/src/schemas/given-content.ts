import type { AppendEntry, IdempotencyOptions } from '@goethe/core'
import { appendOptionNames, checkAppendAll, fingerprintOf, plainCopy } from '@goethe/core/internal'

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
  const parts = checkAppendAll(entries, { idempotencyKey })
  return { ...plainCopy(options, appendOptionNames), fingerprint: fingerprintOf(parts) }
}
