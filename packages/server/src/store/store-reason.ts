/** Explains problems of the store, with only the details that the caller may know. */
import { withoutPaths } from '@goethe/protocol'
import { allowsAll } from '../grants.js'
import type { Identity } from '../identity.js'
import type { StoreState } from './log-store.js'

/**
 * Returns the problem as a sentence, or undefined if there is none. Callers with `admin` on `*`
 * also get the cause, which may name files and topics.
 */
export function storeReason(state: StoreState, identity: Identity | undefined): string | undefined {
  if (!('reason' in state)) return undefined
  const { reason, cause } = state
  if (reason === undefined) return undefined
  const isForAdmin = identity !== undefined && allowsAll(identity.grants, 'admin', '')
  if (!isForAdmin) return withoutPaths(reason)
  return cause === undefined ? reason : `${reason} (${cause})`
}
