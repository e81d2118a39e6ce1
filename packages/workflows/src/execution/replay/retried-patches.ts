/**
 * Decides what `run.patched` answers after a retry. The journal stores each answer with the operations that followed an
 * outcome, and a retry drops that for everything after the errors that it takes back. So a dry run, which executes
 * nothing, gets those errors again, and shows which patches the run had already passed with the old code.
 */
import type { RunState } from '../../journal/run-state.js'
import { isWorkKind } from '../../journal/stored-form.js'
import { type Call, type PatchRule, Replay } from './replay.js'

export async function patchRuleOf(call: Call, stateOf: () => RunState): Promise<PatchRule> {
  const { rewinds, operations, mayChangePath } = stateOf()
  const passed = new Set<string>()
  const unexplained = new Set(
    rewinds
      .flatMap(({ later }) => later)
      .filter((name) => isWorkKind(operations.get(name)?.kind ?? 'step')),
  )
  const withoutPatches = new Replay(call, stateOf, { patchRule: () => false })
  for (const { outcomes, later } of rewinds.filter(({ hasActed }) => hasActed)) {
    const former = outcomes.map((outcome) => ({ outcome }))
    const { path } = await withoutPatches.retrace(former, { goesPastEnd: true })
    // The journal lacks the patches of the last turns, and no work depends on their answers.
    const last = path.turns.findLastIndex(({ began }) =>
      began.some(({ name }) => later.includes(name)),
    )
    for (const { patches } of path.turns.slice(0, last + 1))
      for (const [name] of patches) passed.add(name)
    for (const name of path.begun.keys()) unexplained.delete(name)
  }
  return (name, path) => {
    // This code does not lead to all the stored work, so that work may lie on either side of the patch.
    const isInDoubt = [...unexplained].some((work) => !path.begun.has(work))
    return isInDoubt && !mayChangePath ? undefined : !passed.has(name)
  }
}
