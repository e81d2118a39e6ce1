import type { Sample, ScaleName } from './scenario'

/** A job for a child process: to build a data set, or to run one round of a contestant. */
export interface Job {
  suite: string
  scenario: string
  /** Undefined if the job is to build the data set of the scenario. */
  contestant: string | undefined
  directory: string
  data: string
  scale: ScaleName
  verify: boolean
  earlier: string | undefined
}

export type JobResult = { samples: Sample[] } | { error: string }
