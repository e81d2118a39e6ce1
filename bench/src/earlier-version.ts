import type * as Core from '@goethe/core'
import type * as Emmett from '@goethe/emmett'
import type * as Postgres from '@goethe/postgres'
import type * as Projections from '@goethe/projections'
import type * as Store from '@goethe/store'
import type * as Workflows from '@goethe/workflows'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Scenario } from './scenario'

/** Loads the packages of one version of Goethe. */
export interface Packages {
  core(): Promise<typeof Core>
  store(): Promise<typeof Store>
  emmett(): Promise<typeof Emmett>
  postgres(): Promise<typeof Postgres>
  projections(): Promise<typeof Projections>
  workflows(): Promise<typeof Workflows>
}

export const ownPackages: Packages = {
  core: () => import('@goethe/core'),
  store: () => import('@goethe/store'),
  emmett: () => import('@goethe/emmett'),
  postgres: () => import('@goethe/postgres'),
  projections: () => import('@goethe/projections'),
  workflows: () => import('@goethe/workflows'),
}

const pathOf = (checkout: string, name: string): string =>
  resolve(checkout, `packages/${name}/dist/index.js`)

/** The built store package of a checkout of Goethe. */
export const storePath = (checkout: string): string => pathOf(checkout, 'store')

/** The packages of a checkout, which use the core package of that checkout. */
export function earlierPackages(checkout: string): Packages {
  const load = <Module>(name: string) =>
    import(pathToFileURL(pathOf(checkout, name)).href) as Promise<Module>
  return {
    core: () => load('core'),
    store: () => load('store'),
    emmett: () => load('emmett'),
    postgres: () => load('postgres'),
    projections: () => load('projections'),
    workflows: () => load('workflows'),
  }
}

/** Leaves out the contestants that need an earlier version, and the goals that compare with them. */
export function withoutEarlier(scenario: Scenario): Scenario {
  const absent = scenario.contestants.filter(({ isEarlier }) => isEarlier)
  return {
    ...scenario,
    contestants: scenario.contestants.filter(({ isEarlier }) => !isEarlier),
    goals: scenario.goals.filter(
      (goal) => !('theirs' in goal && absent.some(({ name }) => name === goal.theirs)),
    ),
  }
}
