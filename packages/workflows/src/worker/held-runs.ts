/**
 * Holds a run that this worker cannot execute: it stores the reason in a "verdict" event, and postpones the run's
 * wake-up. In a rolling update or a rollback, another worker has the right code. There are three reasons: the code does
 * not fit the run's past (`Misfit`), the worker lacks the workflow or its version, or a retention blocks the run.
 */
import { clockOf } from '@goethe/core/internal/api'
import { stoppage } from '../errors.js'
import type { Blocked } from '../execution/execution.js'
import type { Settings } from '../execution/operation.js'
import type { Misfit } from '../execution/replay/misfit.js'
import type { RunWriter } from '../execution/run-writer.js'
import { stopped, verdict } from '../journal/changes.js'
import type { RunState } from '../journal/run-state.js'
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
  const { first, last } = writer.state.held!
  if (first === last) onError(heldError(writer.state, message))
  // Only the id of a write tells the time of the log.
  const heldMs = Number(last.id / 1_000_000n - first.id / 1_000_000n)
  if (heldMs < heldMsMax) return delayAfter(heldMs)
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

/** Notes once that a retention blocks the run, and returns the delay of the wake-up. As with a lack, such a run never stops. */
export async function holdForRetention(
  writer: RunWriter,
  { message }: Blocked,
  { onError }: Settings,
): Promise<number> {
  if (writer.state.held?.message !== message) {
    await writer.write(() => verdict(writer.state, message, true))
    onError(heldError(writer.state, message))
  }
  const heldNs = clockOf(writer.journal.log).now() - writer.state.held!.last.id
  return delayAfter(Number(heldNs / 1_000_000n))
}

/** Call it after an execution that no retention has blocked. If the code does not fit, a new suspension begins. */
export async function endHoldForLack(writer: RunWriter): Promise<void> {
  if (writer.state.held?.isLacking) await writer.write(() => verdict(writer.state))
}

function heldError({ id, started }: RunState, message: string): Error {
  return new Error(
    `Run '${id}' of the workflow '${started!.data!.workflow}' is suspended. ${message}`,
  )
}

function delayAfter(heldMs: number): number {
  return Math.min(Math.max(heldMs, heldDelayMsMin), heldDelayMsMax)
}
