/**
 * Describes what a retry takes back, which is called a "rewind". A retry forgets the failed outcomes. But what the
 * function has done since the first of them stays stored, and may no longer fit. This finds that later work from the
 * journal's `reactions`, which list the operations that began after each outcome, so it needs no code.
 */
import { listOf } from '../errors.js'
import type { Reactions } from './reactions.js'
import { type RunData, isWorkKind } from './stored-form.js'

type Done = RunData['Done']

interface Past {
  /** In the order of the journal. */
  readonly outcomes: readonly Done[]
  readonly operations: ReadonlyMap<string, { readonly kind: Done['kind']; readonly done?: Done }>
  readonly reactions: Reactions
  readonly isUndo: boolean
}

export interface Rewind {
  /** The operations whose outcomes the retry takes back. */
  readonly undone: ReadonlySet<string>
  /** All outcomes before the retry. */
  readonly outcomes: readonly Done[]
  /** The call of the function, and the outcomes that it got before the first error. Their reactions stay. */
  readonly earlier: readonly string[]
  /** The operations that began after that error. */
  readonly later: readonly string[]
  /** True if they are more than sleeps and waits. */
  readonly hasActed: boolean
  /** Those of them for which the retry needs `force`. */
  readonly doubtful: readonly string[]
}

/** Undefined if none of these operations has an outcome. */
export function rewindOf(past: Past, undone: ReadonlySet<string>): Rewind | undefined {
  const { outcomes, operations, reactions } = past
  const stored = outcomes.map(({ name }) => name)
  const firstStored = stored.findIndex((name) => undone.has(name))
  if (firstStored < 0) return undefined
  const delivered = deliveryOrder(past)
  const first = delivered.findIndex((name) => undone.has(name))
  const earlier = ['', ...(first < 0 ? stored.slice(0, firstStored) : delivered.slice(0, first))]
  const begun = new Set(earlier.flatMap((name) => reactions.to(name) ?? []))
  const later = [...new Set([...reactions.begun, ...stored.slice(firstStored + 1)])].filter(
    (name) => !begun.has(name),
  )
  const hasActed = later.some((name) => isWorkKind(operations.get(name)?.kind ?? 'step'))
  return { undone, outcomes, earlier, later, hasActed, doubtful: doubtfulOf(past, earlier, later) }
}

/**
 * The later operations for which a retry needs `force`. Finished work may have been a refund. And where names repeat,
 * any outcome or idempotency key may go to another call.
 */
function doubtfulOf(
  { operations, isUndo }: Past,
  earlier: readonly string[],
  later: readonly string[],
): string[] {
  const repeatsNames = [...operations].some(
    ([name, { kind }]) => isWorkKind(kind) && /~\d+$/u.test(name),
  )
  // Such a run can only go on with its clean-up.
  const isCleaningUp = isUndo || earlier.some((name) => operations.get(name)?.done?.isCancelled)
  return later.filter((name) => {
    const { kind, done } = operations.get(name) ?? {}
    if (kind === undefined || kind === 'sleep' || done?.isCancelled) return false
    return repeatsNames || (!isCleaningUp && isWorkKind(kind) && done !== undefined && !done.error)
  })
}

/** The order in which a replay gets the outcomes. After a retry, a new outcome may lead to older ones. */
export function deliveryOrder({ outcomes, reactions }: Past): string[] {
  const left = outcomes.map(({ name }) => name)
  const begun = new Set(reactions.to(''))
  const order: string[] = []
  for (;;) {
    const at = left.findIndex((name) => begun.has(name))
    if (at < 0) return order
    const [next] = left.splice(at, 1)
    order.push(next!)
    for (const name of reactions.to(next!) ?? []) begun.add(name)
  }
}

export function laterWorkMessage(id: string, names: readonly string[]): string {
  return `Run '${id}' has gone on after its error, with ${listOf(names)}. If that has undone nothing, and each of these names will mean the same call again, retry the run with 'force'. Otherwise start a new run for the remaining work`
}
