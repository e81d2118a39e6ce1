import type { BasicLogApi } from '@goethe/core'
import type { ManualClock } from '@goethe/core/testing'
import type { MemoryLevel } from 'memory-level'
import { runsAll } from '../../../packages/core/tests-support/all-tests.js'
import type { Goethe } from './versions.js'

/** A small, correct program, as a user would write it. */
export interface Program {
  readonly title: string
  run(context: Context): Promise<unknown>
  /** What `run` returns today. Without it, a program that is broken on both versions would pass. */
  readonly gives: unknown
  /** The codes of its warnings today. Default: none. */
  readonly warns?: readonly string[]
  /** Default: `usualWays`. */
  readonly ways?: readonly Way[]
  /** Says why the last release has another outcome, and which parts of it differ. */
  readonly difference?: { readonly reason: string; readonly released: Partial<Outcome> }
}

export interface Context {
  /** The version under test. A program must import only types from the packages. */
  readonly goethe: Goethe
  /**
   * Its topic `orders` has one event for each day from 1 to 6 May 2019. Each has the type `Placed` and its day as
   * data. The odd ones have the tag `customer:1`, and the even ones `customer:0`.
   */
  readonly log: BasicLogApi
  /** It stands at the start of 7 May 2019. */
  readonly clock: ManualClock
  /** Opens a further log in the same way. It is empty, unless you pass its store. */
  open(store?: MemoryLevel): Promise<BasicLogApi>
}

export interface Outcome {
  readonly gives: unknown
  readonly warns: readonly string[]
}

/** How a program reaches its log. The servers have their logs in memory. */
export type Way = 'memory' | 'directory' | 'grpc' | 'http'

/** To start a server takes longer than most programs do. */
export const usualWays: readonly Way[] = runsAll ? ['directory', 'grpc'] : ['directory']
export const embeddedWays: readonly Way[] = ['memory', 'directory']
export const allWays: readonly Way[] = ['memory', 'directory', 'grpc', 'http']
