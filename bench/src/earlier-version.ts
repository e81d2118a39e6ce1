import type * as Store from '@goethe/store'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

/** The built store package of a checkout of Goethe. */
export const storePath = (checkout: string) => resolve(checkout, 'packages/store/dist/index.js')

/** Loads the store of a checkout. Its `openLog` uses the core package of that checkout. */
export async function earlierStore(checkout: string): Promise<typeof Store> {
  return (await import(pathToFileURL(storePath(checkout)).href)) as typeof Store
}
