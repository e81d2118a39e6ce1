import { type Database, EventLog, GoetheError } from '@goethe/core'

/** Rejects with GOETHE_CORRUPT unless the log in another member's copy passes `verify`. */
export async function checkCopy(copy: Database, signal: AbortSignal): Promise<void> {
  const log = await EventLog.open(copy, { readOnly: true })
  try {
    for await (const step of log.verify({ signal })) {
      if (step.type !== 'problem') continue
      throw new GoetheError('GOETHE_CORRUPT', `That copy is damaged too: ${step.message}`)
    }
  } finally {
    await log.close()
  }
}
