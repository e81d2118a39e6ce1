/** What the scenarios with one plain call at a time have in common. */
import type { Durability } from '../durability'
import type { Contestant, Run, Sample } from '../scenario'
import type { PlainStore, PlainStoreName } from '../stores/plain-stores'

export const onDisk: PlainStoreName[] = [
  'Goethe',
  'Goethe, earlier',
  'Goethe on classic-level',
  'classic-level',
  'better-sqlite3',
]
export const inMemory: PlainStoreName[] = ['Goethe on memory-level', 'memory-level']

/** The time of the event with this number, in milliseconds. There is one event for each second. */
export const timeOf = (number: number): number => Date.UTC(2024, 0) + 1000 * number

export function plainContestants(
  names: readonly PlainStoreName[],
  measure: (name: PlainStoreName, run: Run) => Promise<Sample | Sample[]>,
): Contestant[] {
  return names.map((name) => ({
    name,
    isEarlier: name === 'Goethe, earlier',
    run: (run) => measure(name, run),
  }))
}

export async function openPlain(
  name: PlainStoreName,
  directory: string,
  durability: Durability,
  earlier: string | undefined,
): Promise<PlainStore> {
  const { plainStores } = await import('../stores/plain-stores')
  return plainStores[name]({ directory, durability, earlier })
}
