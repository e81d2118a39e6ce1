/** Logs in memory whose entries tests copy, as `cp -r` or a snapshot of a volume does with files. */
import { steadyLevel } from './unsteady-level.js'

export type ByteLevel = ReturnType<typeof steadyLevel>

/** Copies an open database. With `keeps`, it copies only some of the entries. */
export async function copyOf(
  level: ByteLevel,
  keeps: (name: string) => boolean = () => true,
): Promise<ByteLevel> {
  const entries = await level.iterator().all()
  const kept = entries.filter(([key]) => keeps(new TextDecoder().decode(key)))
  const copy = steadyLevel()
  await copy.batch(kept.map(([key, value]) => ({ type: 'put', key, value })))
  return copy
}

/** Leaves out what an earlier version of Goethe would not have written. */
export function withoutHistory(name: string): boolean {
  return !name.startsWith('!meta!history:')
}
