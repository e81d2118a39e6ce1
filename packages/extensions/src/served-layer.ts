import type { BasicLogApi } from '@goethe/core'
import { withMembers } from './with-members.js'

/** The server reads this property, without an import of the wrappers. */
const servedLayer = Symbol.for('goethe.servedLayer')

/**
 * Like `withMembers`, for a wrapper that a server accepts. The server uses the log below it, and replaces
 * only the members that `forCallers` returns.
 */
export function servableWrapper(
  inner: BasicLogApi,
  members: Partial<BasicLogApi>,
  forCallers: (served: BasicLogApi) => object,
): BasicLogApi {
  const wrapper = withMembers(inner, members)
  const wrap = (served: BasicLogApi): BasicLogApi => withMembers(served, forCallers(served))
  Object.assign(members, { [servedLayer]: { wrapper, inner, wrap } })
  return wrapper
}
