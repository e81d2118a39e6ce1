import type { ReplicaStatus } from '@goethe/cluster'
import type { StoreState } from '../store/log-store.js'

/**
 * Adds to the state of a member its damage, and what keeps it from catching up. The details may name files and
 * topics, so they are only in the cause.
 */
export function withTrouble(
  state: StoreState,
  { damage, obstacle }: Pick<ReplicaStatus, 'damage' | 'obstacle'>,
): StoreState {
  if (state.type === 'closed' || (damage ?? obstacle) === undefined) return state
  const reasons = [
    state.reason,
    damage && 'Files of this member are damaged',
    obstacle && 'It cannot catch up at the moment',
  ]
  return {
    ...state,
    reason: reasons.filter(Boolean).join('. '),
    cause: [state.cause, damage, obstacle].filter(Boolean).join('; '),
  }
}
