/** Decides whether a replay may go on after a release, a retry or `continueWith`. Its dry runs execute nothing and store nothing. */
import { RunState } from '../../journal/run-state.js'
import type { Begun } from './path.js'
import {
  bypassedWinner,
  delayedWinner,
  lostCancellation,
  overtakenWinner,
  removedWinner,
  shiftedCounter,
} from './release-mismatch.js'
import { type Call, Replay, type ReplayOptions } from './replay.js'
import { PathBeforeRetry } from './retry-mismatch.js'

export class Compatibility {
  readonly #replay: Replay
  readonly #call: Call
  #oldPaths: PathBeforeRetry[] | undefined
  /** The added step before which it has last looked ahead. */
  #checkedStep: Begun | undefined
  #hasLookedAhead = false

  constructor(replay: Replay, call: Call) {
    this.#replay = replay
    this.#call = call
  }

  /** Returns the reason to stop the run, if the path so far would change the meaning of what has happened. */
  async mismatch(state: RunState): Promise<string | undefined> {
    if (this.#replay.isContinuing && (await this.#dropsContinuation(state)))
      return "The function goes on after continueWith(). Write 'return run.continueWith(input)', also return that result from each helper, and retry the run"
    const ofRetry = state.rewinds.length > 0 ? await this.#afterRetry(state) : undefined
    return (
      ofRetry ??
      (this.#replay.path.hasDeviated && !state.isFormat1 ? this.#afterRelease(state) : undefined)
    )
  }

  /** Only a `finally` may follow `continueWith`. Other code would do work that belongs to the next generation. */
  async #dropsContinuation(state: RunState): Promise<boolean> {
    const ahead = await this.#dryRun(state, ({ open, hasDroppedContinuation }) =>
      hasDroppedContinuation ? undefined : open.values().next().value,
    )
    return ahead.hasDroppedContinuation
  }

  async #afterRelease(state: RunState): Promise<string | undefined> {
    const replay = this.#replay
    if (replay.awaited === undefined || replay.ending !== undefined)
      return (
        shiftedCounter(state, replay.path) ??
        overtakenWinner(state, replay) ??
        removedWinner(state, replay) ??
        delayedWinner(replay) ??
        lostCancellation(state, replay)
      )
    const isHarmless =
      this.#checkedStep !== undefined && !replay.isHoldingBack && state.cancellation === undefined
    if (isHarmless || this.#checkedStep === replay.awaited)
      return shiftedCounter(state, replay.path)
    this.#checkedStep = replay.awaited
    // The step that looks added may be the first effect of a reversed race, so the answer must come before it runs.
    const ahead = await this.#dryRun(state, ({ awaited }) => awaited)
    const mismatch =
      shiftedCounter(state, ahead.path) ??
      bypassedWinner(state, ahead) ??
      lostCancellation(state, ahead)
    if (mismatch !== undefined || overtakenWinner(state, ahead) === undefined) return mismatch
    // That dry run may have gone astray for lack of a result.
    return overtakenWinner(
      state,
      await this.#dryRun(state, () => undefined, { awaitsAdded: false }),
    )
  }

  async #afterRetry(state: RunState): Promise<string | undefined> {
    const replay = this.#replay
    this.#oldPaths ??= await this.#replayOldPaths(state)
    const paths = [replay.path]
    if (!this.#hasLookedAhead && this.#oldPaths.some((old) => old.isInDoubt(replay.path))) {
      this.#hasLookedAhead = true
      paths.push((await this.#lookAhead(state, this.#oldPaths)).path)
    }
    return this.#oldPaths
      .flatMap((old) => [...paths.map((path) => old.shiftedName(path)), old.reversedRace(replay)])
      .find((message) => message !== undefined)
  }

  /** The retried branches go first, because another branch could end the dry run. */
  #lookAhead(state: RunState, oldPaths: readonly PathBeforeRetry[]): Promise<Replay> {
    return this.#dryRun(state, ({ open }) => {
      const all = [...open.values()]
      return all.find((begun) => oldPaths.some((old) => old.isInRetriedBranch(begun))) ?? all[0]
    })
  }

  async #replayOldPaths({ id, entries, rewinds }: RunState): Promise<PathBeforeRetry[]> {
    const paths: PathBeforeRetry[] = []
    for (const { index, undone } of rewinds) {
      const before = new RunState(id, entries.slice(0, index))
      const replay = await this.#dryRun(before, ({ awaited }) => awaited, { hasSites: true })
      paths.push(new PathBeforeRetry(replay, undone))
    }
    return paths
  }

  /** Whenever the stored outcomes are used up, `choose` names an operation to pass without its result. */
  async #dryRun(
    state: RunState,
    choose: (replay: Replay) => Begun | undefined,
    options?: ReplayOptions,
  ): Promise<Replay> {
    const replay = new Replay(this.#call, () => state, { isDry: true, ...options })
    await replay.begin()
    for (;;) {
      await replay.catchUp()
      const next = replay.ending === undefined ? choose(replay) : undefined
      if (next === undefined) return replay
      // The actual replay may have got an outcome that is not stored yet.
      const outcome = this.#replay.path.begun.get(next.name)?.ended?.outcome
      const alike = this.#oldPaths?.flatMap((old) => old.outcomesLike(next))
      await (outcome === undefined ? replay.pass(next, alike?.[0]) : replay.deliver(outcome))
    }
  }
}
