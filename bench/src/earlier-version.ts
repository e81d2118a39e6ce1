import type * as Core from '@goethe/core'
import type * as Emmett from '@goethe/emmett'
import type * as Store from '@goethe/store'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

/** Loads the packages of one version of Goethe. */
export interface Packages {
  core(): Promise<typeof Core>
  store(): Promise<typeof Store>
  emmett(): Promise<typeof Emmett>
}

const pathOf = (checkout: string, name: string): string =>
  resolve(checkout, `packages/${name}/dist/index.js`)

/** The built store package of a checkout of Goethe. */
export const storePath = (checkout: string): string => pathOf(checkout, 'store')

/** The packages of a checkout, which use the core package of that checkout. */
export function earlierPackages(checkout: string): Packages {
  const load = <Module>(name: string) =>
    import(pathToFileURL(pathOf(checkout, name)).href) as Promise<Module>
  return { core: () => load('core'), store: () => load('store'), emmett: () => load('emmett') }
}
