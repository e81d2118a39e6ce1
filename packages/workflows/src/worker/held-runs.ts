/** A worker executes nothing of a run that its code does not fit. In a rolling update or a rollback, another worker has the right code. */
import { stoppage } from '../errors.js'
import type { Settings } from '../execution/operation.js'
import type { Misfit } from '../execution/replay/misfit.js'
import type { RunWriter } from '../execution/run-writer.js'
import { stopped, verdict } from '../journal/changes.js'
import { format } from '../journal/stored-form.js'
import { heldMsMax } from '../limits.js'
import { heldDelayMsMax, heldDelayMsMin, unknownRunDelayMs } from '../tuning.js'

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

/** Notes once that this worker lacks the run's code, and returns the delay of the wake-up. Such a run never stops. */
export async function holdForLack(writer: RunWriter, lack: string): Promise<number> {
  const { held, started } = writer.state
  const message = `The worker that last tried this run lacks ${lack}. Start a worker that has it, or force the run's cancellation`
  // A run of a later format may follow other rules, so nothing is written to it.
  if (held === undefined && started!.data!.format <= format)
    await writer.write(() => verdict(writer.state, message, true))
  return unknownRunDelayMs
}

/** Call it once a worker has code for the run. If that code does not fit, a new hold begins. */
export async function endHoldForLack(writer: RunWriter): Promise<void> {
  if (writer.state.held?.isLacking) await writer.write(() => verdict(writer.state))
}
