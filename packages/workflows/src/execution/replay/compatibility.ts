/**
 * After a retry or a release, a replay must keep three rules. Otherwise the run stops before its next operation.
 *
 * 1. Names: a name that the run has used goes to the same call again. Only this rule yields to `force`.
 * 2. Races: the function goes on from the same winners. So it may drop an operation of its past only because the code
 *    has lost it, and not because another outcome now comes first.
 * 3. Cancellations: the function still gets to the operation that has told it of one.
 *
 * The journal tells the past. The rules assume that a name means the same work in each replay, and that the function
 * acts on a race at once. If the replayed calls do not decide the check, a dry run continues with invented results.
 */
import { RunState } from '../../journal/run-state.js'
import { placeholder } from '../../values/placeholder.js'
import { stops } from './stops.js'
import { movedCounters, otherCallers, retriedCounters, reusesName } from './names.js'
import { earliestOutcome } from './order.js'
import { type Begun, type Path, type Turn, leadsOn } from './path.js'
import { gapBefore, gapsOf, ignoredWinner, lostToOrder, promotedLoser } from './races.js'
import { type Call, Replay } from './replay.js'

export class Compatibility {
  /** For each of the run's `rewinds`: the path of the present code through the outcomes before that retry. */
  readonly oldPaths: Path[] = []
  readonly #replay: Replay
  readonly #call: Call
  /** The operations of the last dry run that has cleared a doubt need no further one. */
  #cleared: Path | undefined
  /** The operations of the past that no dry run has found in the code. */
  readonly #removed = new Set<string>()
  /** A dry run of a retry. A shifted counter shows only at the next use of its name, which would be too late. */
  #future: Path | undefined

  constructor(replay: Replay, call: Call) {
    this.#replay = replay
    this.#call = call
  }

  /** Returns the reason to stop the run, if there is one. */
  async mismatch(state: RunState): Promise<string | undefined> {
    const { path, isContinuing } = this.#replay
    if (isContinuing && (await this.#dropsContinuation())) return stops.droppedContinuation
    if (!path.hasDeviated && state.rewinds.length === 0) return undefined
    const ofNames = await this.#afterRetries(state)
    if (ofNames !== undefined || state.isFormat1) return ofNames
    const loser = promotedLoser(state, path)
    return loser === undefined ? this.#afterChange(state) : stops.promotedLoser(loser)
  }

  /** Only a `finally` may follow `continueWith`. Other code would do work that belongs to the next generation. */
  async #dropsContinuation(): Promise<boolean> {
    const ahead = await this.#replay.retrace()
    await ahead.explore(() =>
      ahead.hasDroppedContinuation || ahead.ending ? undefined : ahead.open.values().next().value,
    )
    return ahead.hasDroppedContinuation
  }

  async #afterRetries(state: RunState): Promise<string | undefined> {
    const { path, ending } = this.#replay
    for (const [at, rewind] of state.rewinds.entries()) {
      const old = (this.oldPaths[at] ??= await this.#pathOf(
        new RunState(state.id, state.entries.slice(0, rewind.index)),
      ))
      if (!ending && reusesName(rewind, path)) this.#future ??= await this.#explore()
      for (const name of [
        ...retriedCounters(state, rewind, path),
        ...(this.#future ? retriedCounters(state, rewind, this.#future) : []),
        ...otherCallers(rewind, old, path),
      ])
        if (!state.accepted?.has(name)) return stops.reusedName(state, name, rewind.later)
    }
    return undefined
  }

  async #explore(): Promise<Path> {
    const ahead = await this.#replay.retrace()
    await ahead.explore(() => (ahead.ending ? undefined : [...ahead.open.values()][0]), placeholder)
    return ahead.path
  }

  async #pathOf(before: RunState): Promise<Path> {
    const dryRun = new Replay(this.#call, () => before, { isDry: true, hasSites: true })
    await dryRun.begin()
    await dryRun.explore(() => (dryRun.ending ? undefined : dryRun.awaited), placeholder)
    return dryRun.path
  }

  async #afterChange(state: RunState): Promise<string | undefined> {
    const replay = this.#replay
    const { open, path, ending } = replay
    for (const name of path.hasDeviated ? movedCounters(state, path) : [])
      if (!state.accepted?.has(name)) return stops.movedCounter(state, name)
    const isInDoubt = open.size > 1 || ending || state.cancellation || ignoredWinner(state, replay)
    if (!isInDoubt || !this.#detour(state, replay)) return this.#judge(state, replay)
    if (!ending && [...open.keys()].every((name) => this.#cleared?.begun.has(name)))
      return undefined
    // A step that looks added may be the first effect of a reversed race, so the answer must come before it runs.
    const ahead = await replay.retrace()
    await ahead.explore(() => this.#detour(state, ahead), placeholder)
    this.#cleared = ahead.path
    return this.#judge(state, ahead)
  }

  /** An open operation behind which the function may get back to its past. */
  #detour(state: RunState, { awaited, path, open }: Replay): Begun | undefined {
    const gaps = gapsOf(state, path, this.#removed)
    return awaited ?? [...open.values()].find((begun) => gapBefore(state, gaps, begun))
  }

  async #judge(state: RunState, judged: Replay): Promise<string | undefined> {
    const { path, hasThrown } = judged
    const cancelled =
      state.cancellation && path.hasDeviated && !hasThrown ? state.cancelledOperations : []
    const skipped = cancelled.find(
      (name) => !path.begun.has(name) && state.reactions.to(name)?.length !== 0,
    )
    if (skipped !== undefined) return stops.lostCancellation(skipped)
    let winner = ignoredWinner(state, this.#replay.ending ? this.#replay : judged)
    let lost = await this.#lostToOrder(state, judged)
    if ((winner ?? lost) && judged !== this.#replay && !this.#replay.ending) {
      // An invented result may have led the dry run astray, so the stored outcomes alone must confirm the doubt.
      const plain = await this.#replay.retrace()
      await plain.catchUp(() => earliestOutcome(state, plain.open.values()))
      this.#cleared = plain.path
      winner &&= ignoredWinner(state, plain)
      if (lost && plain.hasReached(lost)) lost = undefined
    }
    return winner ? stops.ignoredWinner(winner) : lost && stops.lostToOrder(lost)
  }

  async #lostToOrder(state: RunState, judged: Replay): Promise<string | undefined> {
    const gaps = gapsOf(state, judged.path, this.#removed)
    const gapOf = (turn: Turn): Turn | undefined =>
      gaps.has(turn) ? turn : gapBefore(state, gaps, turn.cause!)
    const ignored = judged.path.turns.filter((turn) => turn.cause && !leadsOn(turn) && gapOf(turn))
    // These branches may be rivals too, so each end of the list goes first once.
    for (const order of [ignored.toReversed(), ignored].slice(0, ignored.length)) {
      const lost = await lostToOrder(state, judged, order)
      if (lost !== undefined) return lost
    }
    for (const turn of ignored) for (const name of gaps.get(gapOf(turn)!)!) this.#removed.add(name)
    return undefined
  }
}
