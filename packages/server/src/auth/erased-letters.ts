/**
 * Checks the permission to redact a prefix that covers a dead-letter topic. A redaction of `jobs/*` must miss nothing,
 * so it covers `jobs/dead-letters`. But that topic has the permissions of `jobs`, which a grant on `jobs/*` lacks.
 */
import { GoetheError } from '@goethe/core'
import { originOf } from '@goethe/core/internal/format'
import { allows, forbiddenLetters } from '../grants.js'
import type { Grant } from '../identity.js'
import type { ServedLog } from '../store/served-log.js'

/**
 * Rejects if the prefix covers such a topic, and that has anything but dead letters of the caller's own topics. The
 * outcome does not depend on the redaction's query, because it would then tell of the events.
 */
export async function checkErasedLetters(
  log: ServedLog,
  grants: readonly Grant[],
  prefix: string,
): Promise<void> {
  const letters = forbiddenLetters(grants, 'admin', prefix)
  if (letters === undefined) return
  // The redaction cannot touch a dead letter that is trimmed meanwhile.
  const options = {
    deadLetters: true,
    expired: true,
    skipTrimmed: true,
    consistency: 'linearizable',
  } as const
  for await (const event of log.read({ prefix: letters }, options)) {
    const owners = [event.topic, originOf(event)?.topic ?? event.topic]
    if (event.redacted || owners.some((topic) => allows(grants, 'admin', topic))) continue
    throw new GoetheError(
      'GOETHE_FORBIDDEN',
      `Missing permission 'admin' on '${letters}', which a redaction of '${prefix}*' covers too; ask the operator for it, or redact single topics`,
    )
  }
}
