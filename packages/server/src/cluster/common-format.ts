import type { MemberView } from '@goethe/cluster'
import { GoetheError, type LogFeature } from '@goethe/core'
import { featureFacts, hasFeature } from '@goethe/core/contract'

/**
 * Returns why the log of a cluster must not get a feature, if it must not: while members are upgraded one
 * by one, those of an earlier version could not read it.
 */
export function whyKeepFormat(
  members: readonly Pick<MemberView, 'member' | 'suspected' | 'report'>[],
  feature: LogFeature,
): GoetheError | undefined {
  const { content, isOptional } = featureFacts[feature]
  const earlier = members
    // No call needs an optional feature, so offline members block it too.
    .filter(({ suspected }) => isOptional || !suspected)
    .filter(({ report: { logFormat = 1 } }) => !hasFeature(logFormat, feature))
    .map(({ member }) => member)
  if (earlier.length === 0) return undefined
  return new GoetheError(
    'GOETHE_FORMAT',
    `To store ${content}, the cluster needs a newer version on all members: upgrade ` +
      `${earlier.join(' and ')} first`,
  )
}
