/** A measurement with several contestants, which take turns. */
export interface Scenario {
  /** The name for `--only`. */
  name: string
  title: string
  /** The unit of the rates, such as 'events/s'. */
  unit: string
  /** Whether `--quick` leaves the scenario out. */
  extra?: boolean
  /** The data that contestants find in `Run.data`. It is created once, before the first round. */
  data?: DataSet
  /** Resolves with variables for the process of a turn. It may keep files in `directory`. */
  environment?: ((directory: string) => Promise<Record<string, string>>) | undefined
  contestants: Contestant[]
  goals: Goal[]
  /** The metrics that the chart shows instead of the rate. */
  charted?: readonly string[]
  /** Whether the report is a table with a row for each metric, and a column for each contestant. */
  isTable?: boolean
}

export interface Contestant {
  name: string
  /** Runs only in the first round, for contestants that are slow and serve only as a reference. */
  once?: boolean
  /** Takes part only if `--earlier` names a checkout. */
  isEarlier?: boolean
  /** Resolves with one sample, or with one for each lap. */
  run(run: Run): Promise<Sample | Sample[]>
}

/** Stores with events, which several rounds and scenarios only read. */
export interface DataSet {
  name: string
  build(directory: string, scale: Scale): Promise<void>
}

/** The input of a contestant for one round, in its own process. */
export interface Run {
  /** An empty directory, which is removed after the round. */
  directory: string
  /** The directory of the data set. */
  data: string
  scale: Scale
  /**
   * Whether to check the contents of the store after the measurement. True only in the first round,
   * because the check may take long.
   */
  verify: boolean
  /** A checkout of an earlier version of Goethe, if there is one to compare with. */
  earlier: string | undefined
  /** Lets the other contestants run until each of them pauses or ends. */
  pause: () => Promise<void>
}

/** How much work a round does. `--quick` does only a part of it. */
export interface Scale {
  isQuick: boolean
  /** Returns the number of events for a round that has `full` events at full scale. */
  events(full: number): number
  /**
   * Returns the duration in milliseconds of a round that takes `full` milliseconds at full scale.
   */
  durationMs(full: number): number
}

export interface Sample {
  /** The rate, in the unit of the scenario. */
  rate: number
  /** Other measurements of the round, by name. */
  metrics?: Record<string, number>
  /** A value that must be the same for all contestants, such as the sum of their results. */
  agreement?: string
}

export type Goal = RatioGoal | MetricRatioGoal | BoundGoal

/** Requires the rate of one contestant to be at least `atLeast` times that of another one. */
export interface RatioGoal {
  ours: string
  /** If there are several, the fastest one in each round counts. */
  theirs: string | readonly string[]
  atLeast: number
}

/** Requires a metric of one contestant to be at most `atMost` times that of another one. */
export interface MetricRatioGoal {
  ours: string
  /** If there are several, the lowest value in each round counts. */
  theirs: string | readonly string[]
  /** A contestant whose metric is added to that of `theirs`. */
  plus?: string
  metric: string
  atMost: number
}

/** Requires a metric of a contestant to be at most `atMost`. */
export interface BoundGoal {
  ours: string
  metric: string
  atMost: number
}

const scales: Record<'full' | 'quick', Scale> = {
  full: { isQuick: false, events: (full) => full, durationMs: (full) => full },
  quick: {
    isQuick: true,
    // A multiple of all batch sizes and of 1,000.
    events: (full) => Math.max(1, Math.ceil(full / 4 / 1000)) * 1000,
    durationMs: (full) => full / 2,
  },
}

export type ScaleName = keyof typeof scales

export const scaleOf = (name: ScaleName): Scale => scales[name]
