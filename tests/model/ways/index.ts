import { FollowerWay } from './follower.js'
import { MemoryWay } from './memory.js'
import { SegmentsWay } from './segments.js'
import { ServedWay } from './served.js'
import { SharedWay } from './shared.js'
import type { Way, WayOptions } from './way.js'

export const ways = {
  memory: (options) => new MemoryWay(options),
  segments: (options) => new SegmentsWay(options),
  grpc: (options) => new ServedWay('grpc', options),
  http: (options) => new ServedWay('http', options),
  follower: (options) => new FollowerWay(options),
  shared: (options) => new SharedWay(options),
} satisfies Record<string, (options: WayOptions) => Way>

/** 'bucket' has calls and checks of its own, in ../bucket. */
export type WayName = keyof typeof ways | 'bucket'
export const wayNames = [...Object.keys(ways), 'bucket']

/** Of fifty seeds, two take 'shared', and one takes each other slow way. Only `--way` chooses 'bucket'. */
export function wayOf(seed: number): WayName {
  if (seed % 25 === 2) return 'shared'
  return (Object.keys(ways) as WayName[])[(seed % 50) / 10] ?? 'memory'
}
