import { FollowerWay } from './follower.js'
import { LevelDbWay } from './leveldb.js'
import { MemoryWay } from './memory.js'
import { PostgresWay } from './postgres.js'
import { SegmentsWay } from './segments.js'
import { ServedWay } from './served.js'
import { SharedWay } from './shared.js'
import type { Way, WayOptions } from './way.js'

export const ways = {
  memory: (options) => new MemoryWay(options),
  segments: (options) => new SegmentsWay(options),
  leveldb: (options) => new LevelDbWay(options),
  grpc: (options) => new ServedWay('grpc', options),
  http: (options) => new ServedWay('http', options),
  follower: (options) => new FollowerWay(options),
  shared: (options) => new SharedWay(options),
  postgres: (options) => new PostgresWay(options),
} satisfies Record<string, (options: WayOptions) => Way>

/** 'bucket' has calls and checks of its own, in ../bucket. */
export type WayName = keyof typeof ways | 'bucket'
export const wayNames = [...Object.keys(ways), 'bucket']

/** The ways of some remainders of a seed by fifty. All others take 'segments'. Only `--way` chooses 'bucket' or 'postgres'. */
const remainders: Partial<Record<WayName, number[]>> = {
  memory: [0, 6, 13, 19, 25, 31, 38, 44],
  leveldb: [10],
  grpc: [20],
  http: [30],
  follower: [40],
  shared: [2, 27],
}

export function wayOf(seed: number): WayName {
  const names = Object.keys(remainders) as WayName[]
  return names.find((name) => remainders[name]!.includes(seed % 50)) ?? 'segments'
}
