import { GoetheError, type LogFeature } from '@goethe/core'
import { featureFacts, hasFeature } from '@goethe/core/internal/format'
import { unknownFeatures } from '../member/member-format.js'
import type { MemberView } from '../gossip/membership-view.js'
import { oldestFormat } from '../gossip/oldest-format.js'

/** Returns why the log of a cluster must not get a feature yet, if it must not: a member may be unable to read it. */
export function featureRefusal(
  members: readonly Pick<MemberView, 'member' | 'suspected' | 'report'>[],
  feature: LogFeature,
  inSync: readonly { readonly member: string }[] = [],
): GoetheError | undefined {
  if (hasFeature(oldestFormat, feature)) return undefined
  const { content, isOptional } = featureFacts[feature]
  const mayLead = inSync.map(({ member }) => member)
  const against = members
    // No call needs an optional feature, so offline members block it too.
    .filter(({ member, suspected }) => isOptional || !suspected || mayLead.includes(member))
    .filter(({ report }) => unknownFeatures(report, [feature]).length > 0)
  if (against.length > 0) {
    const names = against.map(({ member }) => member).join(' and ')
    return new GoetheError(
      'GOETHE_FORMAT',
      `To store ${content}, the cluster needs a newer version on all members: upgrade ${names} first`,
    )
  }
  const unheard = mayLead.find((name) => !members.some(({ member }) => member === name))
  if (unheard === undefined) return undefined
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    `${unheard} has not yet reported whether it reads ${content}; retry later`,
    { details: { retryDelayMs: 200 } },
  )
}
