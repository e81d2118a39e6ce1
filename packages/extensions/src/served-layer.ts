import type { BasicLogApi } from '@goethe/core'
import { type ServedLayer, servedLayerKey } from '@goethe/core/internal/api'
import { withMembers } from './with-members.js'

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
  const layer: ServedLayer<BasicLogApi> = { wrapper, inner, wrap }
  Object.assign(members, { [servedLayerKey]: layer })
  return wrapper
}
