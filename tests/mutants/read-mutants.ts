import { readdirSync } from 'node:fs'
import type { Mutant } from './mutant.js'

export interface ListedMutant extends Mutant {
  /** The name of its file in `lists`, without the extension. */
  readonly list: string
}

/** Returns the mutants of all files in `lists`. Each of them exports `mutants`. */
export async function readMutants(): Promise<ListedMutant[]> {
  const folder = new URL('lists/', import.meta.url)
  const all: ListedMutant[] = []
  for (const file of readdirSync(folder).sort()) {
    if (!file.endsWith('.ts')) continue
    const { mutants } = (await import(new URL(file, folder).href)) as { mutants: Mutant[] }
    const list = file.slice(0, -'.ts'.length)
    all.push(...mutants.map((mutant) => ({ list, ...mutant })))
  }
  return all
}
