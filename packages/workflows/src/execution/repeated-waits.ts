/** A repeated wait with the same name and query begins after the event of the one before, so that a loop gets each event once. */
import type { ReceivedEvent } from '../journal/received-event.js'
import type { RunState } from '../journal/run-state.js'
import { continuedWaitsMax } from '../tuning.js'
import type { Begun, Path } from './replay/path.js'

/** The id after which a wait begins, and the number of events that it leaves to the equal waits of its own turn. */
export function beginningOf(
  state: RunState,
  path: Path,
  name: string,
): { after: bigint; skip: number } {
  const own = path.begun.get(name)!
  const { began, index } = own.turn
  const series = seriesOf(own)
  const skip = began.filter((other) => seriesOf(other) === series).indexOf(own)
  return { after: BigInt(lastEvents(state, path, index).get(series) ?? 0), skip }
}

/** What `continueWith` passes on. */
export function receivedEvents(state: RunState, path: Path): Record<string, string> {
  return Object.fromEntries([...lastEvents(state, path, path.turn.index)].slice(-continuedWaitsMax))
}

/** The id of the last event that each series of waits had got by this turn. The most recent series comes last. */
function lastEvents(state: RunState, path: Path, index: number): Map<string, string> {
  const events = new Map(Object.entries(state.started?.data?.continues?.received ?? {}))
  for (const { cause, outcome } of path.turns.slice(0, index + 1)) {
    if (outcome?.kind !== 'waitFor' || !outcome.value) continue
    if (cause!.ended !== path.turns[index] && hasLostRace(cause!)) continue
    events.delete(seriesOf(cause!))
    events.set(seriesOf(cause!), (outcome.value as ReceivedEvent).id)
  }
  return events
}

/** True if the function had gone on from a wait that began with this one, and then ignored this one's event. */
function hasLostRace({ turn, ended }: Begun): boolean {
  const hasWon = (rival: Begun): boolean =>
    rival.operation.isWait === true &&
    rival.ended !== undefined &&
    rival.ended.index < ended!.index &&
    rival.ended.began.length > 0
  return ended!.began.length === 0 && turn.began.some(hasWon)
}

function seriesOf({ given, operation }: Begun): string {
  return `${given}#${operation.query}`
}
