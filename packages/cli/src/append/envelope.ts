import { warnOnce } from '@goethe/core/internal'
import { envelopeWarning } from '@goethe/protocol/text'
import type { Shell } from '../shell.js'

/** Warns if a typed payload looks like a whole event. */
export function warnOfEnvelope(shell: Shell, payload: Uint8Array): void {
  const warning = envelopeWarning(payload, 'Pass only the data, with --type and --tag')
  if (warning !== undefined) warnOnce((text) => void shell.notes.line(`goethe: ${text}`))(warning)
}
