import type { Scale, Scenario } from './scenario'

/** The scenarios that one run of the benchmark measures. */
export interface Suite {
  /** The name that selects the suite after `npm run bench --`. The first suite is the default. */
  name:
    | 'embedded'
    | 'server'
    | 'cluster'
    | 'events'
    | 'everyday'
    | 'devices'
    | 'calls'
    | 'schedule'
    | 'bucket'
    | 'postgres'
    | 'workflows'
    | 'files'
    | 'removal'
    | 'earlier'
    | 'size'
    | 'large'
  /** A sentence for --help. */
  description: string
  /** The scenarios, in the order in which they run. */
  scenarios: readonly Scenario[]
  /** Replaces the default of `--rounds`. */
  rounds?: number
  /**
   * Installs the other stores or servers, and resolves with their versions. Reports the ones that
   * could not be installed. The benchmark then runs without them.
   */
  prepare(
    report: (line: string) => void,
    selected: readonly Scenario[],
  ): Promise<Record<string, string>>
  /** Starts servers that all scenarios share, and resolves with the function that stops them. */
  serve?(directory: string, plan: Plan): Promise<() => Promise<void>>
  /** File names in bench/results: JSON for programs, and a chart for people. */
  results: { json: string; chart: string }
}

/** What a run is going to measure. */
export interface Plan {
  selected: readonly Scenario[]
  scale: Scale
  report: (line: string) => void
}
