import { type EventLogOptions, GoetheError, type LogFeature } from '../src/index.js'
import { type GatedOptions, featureGate } from '../src/level/store/feature-gate.js'

/** Options of a log that must not get these features. */
export function withoutFeatures(...features: LogFeature[]): EventLogOptions {
  const options: EventLogOptions & GatedOptions = {
    [featureGate]: (feature) =>
      features.includes(feature) ? new GoetheError('GOETHE_FORMAT', `No '${feature}'`) : undefined,
  }
  return options
}

/** Options of a log that leaves its blocks as they were appended. */
export const withoutMerges: EventLogOptions = withoutFeatures('merges')
