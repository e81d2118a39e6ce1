import type { GoetheError } from '../../contract/errors.js'
import type { LogFeature } from '../../contract/format/features.js'

/** Returns an error if the log must not get this feature yet. */
export type FeatureGate = (feature: LogFeature) => GoetheError | undefined

/**
 * The key of an internal option of the log. With it, a cluster delays a feature until all members can read it, and
 * tests turn merges and packs off.
 */
export const featureGate: unique symbol = Symbol.for('goethe.featureGate')

export interface GatedOptions {
  readonly [featureGate]?: FeatureGate | undefined
}
