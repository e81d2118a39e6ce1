import { describeValue } from '../../contract/arguments/names.js'
import { ArgumentError, GoetheError } from '../../contract/errors.js'
import { type LogFeature, featureFacts, logFeatures } from '../../contract/format/features.js'

/** Returns an error if the log must not get this feature yet. */
export type KeepFormat = {
  // As a method, the type also accepts functions that were written for fewer features.
  ask(feature: LogFeature): GoetheError | undefined
}['ask']

/**
 * Returns a value for the option `keepFormat`: the log keeps the features that it has, and adds only the
 * allowed ones. So the version that ran before can still open it.
 */
export function holdFormat(allowed: readonly LogFeature[] = []): KeepFormat {
  if (!Array.isArray(allowed) || !allowed.every((name) => logFeatures.includes(name))) {
    throw new ArgumentError(
      `The allowed features must be an array with some of ${logFeatures.join(', ')}; got ${describeValue(allowed)}`,
    )
  }
  return (feature) =>
    allowed.includes(feature)
      ? undefined
      : new GoetheError(
          'GOETHE_FORMAT',
          `The format of the log is pinned, so it cannot store ${featureFacts[feature].content}. ` +
            `Remove the option 'keepFormat' (on a server, format.hold), or allow the feature '${feature}'`,
        )
}
