/** A worker executes nothing of a run that its code does not fit. In a rolling update or a rollback, another worker has the right code. */
import { stoppage } from '../errors.js'
import type { Settings } from '../execution/operation.js'
import type { Misfit } from '../execution/replay/misfit.js'
import type { RunWriter } from '../execution/run-writer.js'
import { stopped, verdict } from '../journal/changes.js'
import { heldMsMax } from '../limits.js'
import { heldDelayMsMax, heldDelayMsMin } from '../tuning.js'

/** Returns the delay after which the wake-up must come again, or undefined if it has stopped the run. */
export async function hold(
  writer: RunWriter,
  { message }: Misfit,
  { onError }: Settings,
): Promise<number | undefined> {
  await writer.write(() => verdict(writer.state, message))
  const { id, started, held } = writer.state
  const { first, last } = held!
  if (first === last)
    onError(
      new Error(`Run '${id}' of the workflow '${started!.data!.workflow}' is held. ${message}`),
    )
  // Only the id of a write tells the time of the log.
  const heldMs = Number(last.id / 1_000_000n - first.id / 1_000_000n)
  if (heldMs < heldMsMax) return Math.min(Math.max(heldMs, heldDelayMsMin), heldDelayMsMax)
  await writer.write(stopped(writer.state, stoppage(message, 'misfit')))
  return undefined
}
