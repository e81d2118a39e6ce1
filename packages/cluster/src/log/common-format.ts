import { GoetheError, type LogFeature } from '@goethe/core'
import { featureFacts, hasFeature } from '@goethe/core/contract'
import { unknownFeatures } from '../member/member-format.js'
import type { MemberView } from '../gossip/membership-view.js'

/**
 * Returns why the log of a cluster must not get a feature, if it must not: a member could not read it, or
 * holds the format.
 */
export function whyKeepFormat(
  members: readonly Pick<MemberView, 'member' | 'suspected' | 'report'>[],
  feature: LogFeature,
  inSync: readonly { readonly member: string }[] = [],
): GoetheError | undefined {
  const { content, isOptional } = featureFacts[feature]
  const mayLead = inSync.map(({ member }) => member)
  const against = members
    // No call needs an optional feature, so offline members block it too.
    .filter(({ member, suspected }) => isOptional || !suspected || mayLead.includes(member))
    .filter(({ report: { logFormat = 1 } }) => !hasFeature(logFormat, feature))
  const earlier = against.filter(({ report }) => unknownFeatures(report, [feature]).length > 0)
  if (against.length > 0) {
    const remedy =
      earlier.length > 0
        ? `a newer version on all members: upgrade ${namesOf(earlier)} first`
        : `the feature '${feature}': end format.hold on ${namesOf(against)}, or add it to format.allow`
    return new GoetheError('GOETHE_FORMAT', `To store ${content}, the cluster needs ${remedy}`)
  }
  const unheard = mayLead.find((name) => !members.some(({ member }) => member === name))
  if (unheard === undefined) return undefined
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    `${unheard} has not yet reported whether it reads ${content}; retry later`,
    { details: { retryDelayMs: 200 } },
  )
}

function namesOf(members: readonly { readonly member: string }[]): string {
  return members.map(({ member }) => member).join(' and ')
}
