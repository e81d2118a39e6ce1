/** The rule of names. Each generator yields the names whose outcomes or keys could go to other calls. */
import type { Rewind, RunState } from '../../journal/run-state.js'
import { isSameCode } from './call-site.js'
import {
  type Begun,
  type Path,
  type Turn,
  hadEnded,
  nearestCause,
  originalTurnOf,
  withoutCounter,
} from './path.js'

/** After a release, a repeated name must get the counter that the journal has for its turn. */
export function* movedCounters({ reactions }: RunState, path: Path): Generator<string> {
  const expected = new Map<Turn, Set<string>>()
  /** The successors of a removed operation take its place. */
  const expect = (names: Set<string>, recorded: readonly string[] = []): Set<string> => {
    for (const name of recorded.filter((one) => !names.has(one)))
      expect(names.add(name), path.begun.has(name) ? [] : reactions.to(name))
    return names
  }
  for (const begun of path.begun.values()) {
    const { name, given } = begun
    if (!path.isRepeated(given) && reactions.causeOf(`${given}~2`) === undefined) continue
    const turn = begun.turn.recorded?.includes(name) ? begun.turn : originalTurnOf(begun)
    const names = expected.get(turn) ?? expect(new Set(), turn.recorded)
    expected.set(turn, names)
    const stored = [...names].find((other) => withoutCounter(other) === given) ?? name
    names.delete(stored)
    if (stored !== name) yield stored
  }
}

/** If a run has repeated names since its error, a retry must make no more of these calls, and move none but sleeps. */
export function* retriedCounters(
  { history, isFormat1, operations }: RunState,
  { undone, later }: Rewind,
  path: Path,
): Generator<string> {
  // In a loop of counted steps, another name may be single only by chance.
  const repeats = [...later].some(
    (name) => name !== withoutCounter(name) && operations.get(name)?.kind === 'step',
  )
  const reused = new Map<string, string>()
  let isRetried = false
  for (const { cause, began, recorded } of path.turns) {
    const to = cause?.name ?? ''
    isRetried ||= undone.has(to)
    for (const { name, given, operation } of began) {
      if (isRetried && later.has(name)) reused.set(given, name)
      // A worker has accepted what is recorded since the retry, perhaps by the rules of its own release.
      if (recorded?.includes(name)) continue
      const origin = history.origins.get(name)
      const isCounted = repeats || later.has(`${given}~2`) || path.isRepeated(given)
      if (later.has(name)) {
        if (isCounted && !isFormat1 && origin?.to !== to && operation.kind !== 'sleep') yield name
      } else if (reused.has(given) && origin === undefined) yield reused.get(given)!
    }
  }
}

/** True if a retried operation has just led to a name that the run had used after its error. */
export function reusesName({ undone, later }: Rewind, { turns }: Path): boolean {
  const isNewUse = (begun: Begun): boolean =>
    later.has(begun.name) && nearestCause(begun, ({ name }) => undone.has(name)) !== undefined
  return turns.some(({ recorded, began }) => recorded === undefined && began.some(isNewUse))
}

/** A retry must use a name in the same code and pass of a loop. `old` is the present code's path through the errors. */
export function* otherCallers({ undone, later }: Rewind, old: Path, path: Path): Generator<string> {
  const failed = [...undone].flatMap((name) => old.begun.get(name)?.site ?? [])
  const beginsPass = ({ name, site }: Begun): boolean =>
    later.has(name) && failed.some((other) => isSameCode(other, site!))
  for (const name of later) {
    const [was, now] = [old.begun.get(name), path.begun.get(name)]
    if (!was?.site || !now?.site || now.turn.recorded?.includes(name)) continue
    const pass = beginsPass(was) ? undefined : nearestCause(was, beginsPass)
    const isEarly = pass !== undefined && !hadEnded(path.begun.get(pass.name), now.turn)
    if (isEarly || !isSameCode(was.site, now.site)) yield name
  }
}
