/** Equal waits of parallel branches can get the same event. Nothing shows whether the branches are meant to share it. */
import { warn } from '@goethe/core/internal'
import type { ReceivedEvent } from '../journal/received-event.js'
import type { RunState } from '../journal/run-state.js'
import type { Settings } from './operation.js'
import { type Begun, type Path, hadEnded } from './replay/path.js'

/** Warns once for each workflow, if two such waits were open together and the function has acted on both. */
export function warnOfSharedEvent(
  path: Path,
  { id, started }: RunState,
  { catalog }: Settings,
): void {
  const receivers = new Map<string, Begun>()
  for (const { cause, outcome, began } of path.turns) {
    if (outcome?.kind !== 'waitFor' || !outcome.value || began.length === 0) continue
    const { given, operation, turn } = cause!
    const key = `${given}#${operation.query}#${(outcome.value as ReceivedEvent).id}`
    const other = receivers.get(key)
    receivers.set(key, cause!)
    if (other === undefined || hadEnded(other, turn)) continue
    warn(
      'GOETHE_WAIT_SHARED',
      `Two branches of run '${id}' have got the same event from the wait '${given}'. To handle each event once, wait in one loop, and begin the parallel work from there. If each branch needs the event, give their waits different names`,
      { scope: catalog, subject: started?.data?.workflow ?? id },
    )
  }
}
