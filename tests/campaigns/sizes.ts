/** Small limits, so that a short log has packs and reuses memory. */
import { setTuning, usualTuning } from '../engine-tuning.js'

const small: Partial<Record<keyof typeof usualTuning, number>> = {
  mergedBlocks: 12,
  mergedBlocksMax: 12,
  mergedBlocksMin: 4,
  unmergedBlocks: 2,
  packedBlocks: 12,
  packedBlocksMin: 2,
  packedBlockBytes: 8192,
  // The payloads are random, and do not compress.
  packedPercentMax: 300,
  reusedBlockBytesMin: 1024,
  shortTopicBytesMax: 8192,
}

/** Sets the limits of all logs in this process. */
export function useSmallLimits(areSmall: boolean): void {
  setTuning(areSmall ? small : usualTuning)
}
