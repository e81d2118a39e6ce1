/** What members tell each other about the format of their log. */
import type { KeepFormat, LogFeature } from '@goethe/core'
import { featureFacts, featuresOf, formatOf, hasFeature, logFormatMax } from '@goethe/core/contract'
import type { MemberReport, MemberState } from '../gossip/member-state.js'

export interface MemberFormat {
  /** The features that the log has now. */
  features(): readonly LogFeature[]
  /** Returns why this member wants the log to stay without a feature, whoever leads. */
  readonly keep?: KeepFormat | undefined
}

type FormatReport = Pick<MemberReport, 'logFormat' | 'knownFormat'>

export function formatReport(format: MemberFormat | undefined): FormatReport {
  const accepted = featuresOf(logFormatMax).filter(
    (feature) => format?.keep?.(feature) === undefined || format.features().includes(feature),
  )
  const logFormat = formatOf(accepted)
  return { logFormat, ...(logFormat !== logFormatMax && { knownFormat: logFormatMax }) }
}

/** The features that the version of a member cannot read, of those that all members share. */
export function unknownFeatures(
  { logFormat = 1, knownFormat = logFormat }: FormatReport,
  features: readonly LogFeature[],
): LogFeature[] {
  return features.filter(
    (feature) => featureFacts[feature].isReplicated && !hasFeature(knownFormat, feature),
  )
}

/** The members that cannot read a log with these features, with the reason as a sentence. */
export function outdatedMembers(
  members: readonly MemberState[],
  features: readonly LogFeature[],
): Map<string, string> {
  const outdated = new Map<string, string>()
  for (const { member, report } of members) {
    const unknown = unknownFeatures(report, features).join(', ')
    if (unknown !== '')
      outdated.set(
        member,
        `${member} cannot read the log, because its version lacks features (${unknown}): upgrade it`,
      )
  }
  return outdated
}
