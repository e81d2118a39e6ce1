/**
 * A retry undoes errors, but keeps what the function did after them. The function now takes another path, on which
 * these names may mean other calls. This compares the new path with a replay of the old one.
 */
import { agree } from './call-site.js'
import { type Begun, type Path, type Turn, hadEnded, nearestCause } from './path.js'
import type { Replay } from './replay.js'

export class PathBeforeRetry {
  readonly #old: Path
  readonly #undone: ReadonlySet<string>
  /** The operations that began after the first undone error. Each may have an outcome, or have used its idempotency key. */
  readonly #later = new Map<string, Begun>()
  /** Those of them that a loop may have begun for its further items, after it had caught an undone error. */
  readonly #ofLaterItems = new Set<string>()

  /** Those of them that repeat the very call that had failed. */
  readonly #repetitions = new Set<string>()
  /** Each step checks the whole path again, so a long run would repeat these searches very often. */
  readonly #retriedCauses = new WeakMap<Begun, Begun | undefined>()

  constructor({ path, ending }: Replay, undone: ReadonlySet<string>) {
    this.#old = path
    this.#undone = undone
    const first = path.turns.findIndex(({ cause }) => cause !== undefined && undone.has(cause.name))
    // The operations of the last turn never ran.
    const turns = first < 0 ? [] : path.turns.slice(first, ending === undefined ? undefined : -1)
    const hasCollected =
      ending !== undefined && 'thrown' in ending && 'errors' in Object(ending.thrown)
    for (const begun of turns.flatMap(({ began }) => began)) {
      this.#later.set(begun.name, begun)
      if (nearestCause(begun, (cause) => undone.has(cause.name) && isSameCode(cause, begun)))
        this.#repetitions.add(begun.name)
      const before = begun.turn.cause!.name
      if (
        this.#repetitions.has(begun.name) ||
        this.#ofLaterItems.has(before) ||
        (hasCollected && undone.has(before))
      )
        this.#ofLaterItems.add(begun.name)
    }
  }

  /** True if only the rest of the path can show whether a counter has shifted. */
  isInDoubt(path: Path): boolean {
    return [...this.#later.keys()].some((name) => {
      const now = path.begun.get(name)
      return (
        now !== undefined &&
        (this.#ofLaterItems.has(name) || this.#retriedBefore(now) !== undefined)
      )
    })
  }

  /** True if the retry repeats this operation, or one that has led to it. */
  isInRetriedBranch(begun: Begun): boolean {
    return this.#undone.has(begun.name) || this.#retriedBefore(begun) !== undefined
  }

  /** The successful outcomes that the same code had got. */
  outcomesLike(begun: Begun): Turn['outcome'][] {
    return this.#old.turns
      .filter(
        ({ cause, outcome }) =>
          cause !== undefined && outcome?.error === undefined && isSameCode(cause, begun),
      )
      .map(({ outcome }) => outcome)
  }

  /** Returns a message if the path gives a name of the old one to another call. */
  shiftedName(path: Path): string | undefined {
    const reused = new Map<string, Begun>()
    for (const now of path.begun.values()) {
      const was = this.#later.get(now.name)
      if (was !== undefined && !this.#isSameCall(path, was, now)) return shiftOf(now)
      if (this.#ofLaterItems.has(now.name) && !reused.has(now.given)) reused.set(now.given, now)
      // The loop has more calls than before, and they may belong to the item that had failed.
      const earlier = this.#old.begun.has(now.name) ? undefined : reused.get(now.given)
      if (earlier !== undefined && isSameCode(earlier, now)) return shiftOf(earlier)
      const displaced = this.#displacedBy(path, now)
      if (displaced !== undefined) return shiftOf(displaced)
    }
    return undefined
  }

  /** Returns a message if the function goes on from an outcome that it had ignored, while the winner is being repeated. */
  reversedRace({ path, ending }: Replay): string | undefined {
    for (const turn of path.turns) {
      const loser = this.#old.begun.get(turn.cause?.name ?? '')
      if (loser === undefined || loser.ended?.began.length || loser.ended === this.#old.turn)
        continue
      if (this.#undone.has(turn.cause!.name)) continue
      const isNew = turn.began.some(({ name }) => !this.#old.begun.has(name))
      if (!isNew && (ending === undefined || turn !== path.turn)) continue
      const winner = [...path.begun.values()].find(
        (other) =>
          other.turn.index < turn.index && !hadEnded(other, turn) && this.#wasAhead(other, loser),
      )
      if (winner !== undefined)
        return `The retry cannot go on: '${turn.cause!.name}' would now win a race that it had lost to '${winner.name}'. Start a new run for the remaining work`
    }
    return undefined
  }

  /**
   * A loop over the successes, as after `Promise.allSettled`, now has one more item, which need not be its last.
   * If this new call belongs to such a loop, the result is an earlier call of it that has reused a name.
   */
  #displacedBy(path: Path, now: Begun): Begun | undefined {
    const isNew = ({ name }: Begun): boolean => !this.#old.begun.has(name)
    if (now.name === now.given || !isNew(now)) return undefined
    const retried = this.#retriedBefore(now)
    if (retried === undefined) return undefined
    // If the code that had failed was called once more, a loop around both has only gone on to its next item.
    if (nearestCause(now, (other) => isNew(other) && isSameCode(other, retried))) return undefined
    return [...this.#later.keys()]
      .flatMap((name) => path.begun.get(name) ?? [])
      .find(
        (other) =>
          other.given === now.given &&
          isSameCode(other, now) &&
          this.#retriedBefore(other) === retried,
      )
  }

  #retriedBefore(begun: Begun): Begun | undefined {
    const isRetried = ({ name }: Begun): boolean => this.#undone.has(name)
    if (!this.#retriedCauses.has(begun))
      this.#retriedCauses.set(begun, nearestCause(begun, isRetried))
    return this.#retriedCauses.get(begun)
  }

  #wasAhead({ name, isAdded }: Begun, loser: Begun): boolean {
    const was = this.#old.begun.get(name)
    if (loser.ended !== undefined) return hadEnded(was, loser.ended)
    // A release has added it just after an undone error. Only the old path knows that, so no outcome waits for it.
    return was?.ended !== undefined && was.isAdded && !isAdded && !loser.isAdded
  }

  #isSameCall(path: Path, was: Begun, now: Begun): boolean {
    const old = this.#old
    if (!isSameCode(was, now)) return false
    if (was.turn.cause?.name === now.turn.cause?.name)
      return agree(was.site?.awaits, now.site?.awaits)
    // The loop has not got to the item to which the operation belonged.
    const head = nearestCause(was, ({ name }) => this.#repetitions.has(name))
    if (
      head !== undefined &&
      !hadEnded(path.begun.get(head.name), now.turn) &&
      !this.#repetitions.has(was.name)
    )
      return false
    if (!old.isRepeated(was.given) && !path.isRepeated(now.given) && !catchesOtherItem(was, now))
      return true
    // A counter is right only if the operation has kept its order among those that both paths have.
    const oldCause = nearestCause(was, ({ name }) => path.begun.has(name))
    const newCause = nearestCause(now, ({ name }) => old.begun.has(name))
    return (
      !catchesOtherItem(was, now) &&
      (oldCause === undefined || hadEnded(path.begun.get(oldCause.name), now.turn)) &&
      (newCause === undefined || hadEnded(old.begun.get(newCause.name), was.turn))
    )
  }
}

/** True if both follow an error of the same code, as in a `catch` within a loop. */
function catchesOtherItem({ turn: was }: Begun, { turn: now }: Begun): boolean {
  return (
    was.outcome?.error !== undefined &&
    now.outcome?.error !== undefined &&
    isSameCode(was.cause!, now.cause!)
  )
}

function isSameCode(one: Begun, other: Begun): boolean {
  return agree(one.site?.calls, other.site?.calls)
}

function shiftOf({ name, given }: Begun): string {
  return `The retry cannot go on: the run used the name '${name}' after its error, and another call could now get that outcome or key. Start a new run for the remaining work. To allow such retries, give each call its own name, such as \`${given}-\${item.id}\``
}
