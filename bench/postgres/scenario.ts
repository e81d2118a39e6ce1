import type { Scenario } from '../src/scenario'
import { withDelays, withoutDelays } from './server'
import type { Stock } from './stock'

export interface PostgresScenario extends Scenario {
  /** The filled databases that the contestants use. */
  stocks: readonly Stock[]
  environment: typeof withoutDelays
}

export type Workload = Omit<PostgresScenario, 'environment'>

export const near = (workload: Workload): PostgresScenario => ({
  ...workload,
  environment: withoutDelays,
})

export const slow = (workload: Workload): PostgresScenario => ({
  ...workload,
  name: `${workload.name}-slow`,
  title: `${workload.title}, 1 ms slower`,
  environment: withDelays,
})
