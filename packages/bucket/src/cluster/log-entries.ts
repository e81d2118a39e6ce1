/** The part of a leader's store that belongs to the log, and so to the bucket. */
import {
  type LeaderJournal,
  epochNamesKey,
  logIdKey,
  logIdOfEntry,
  restoreMarkKey,
} from '@goethe/core/internal/level'
import { textOfKey } from '../format/changes.js'

const clusterKeys = [restoreMarkKey, epochNamesKey]

export function isOfLog(key: Uint8Array): boolean {
  return !clusterKeys.some((name) => key.length === name.length && textOfKey(key) === name)
}

/** Undefined while the store has no log. */
export async function logIdIn(journal: LeaderJournal): Promise<string | undefined> {
  const value = await journal.get(Buffer.from(logIdKey))
  return value && logIdOfEntry(value)
}

export async function snapshotOfLog(journal: LeaderJournal): ReturnType<LeaderJournal['snapshot']> {
  const snapshot = await journal.snapshot()
  return {
    place: snapshot.place,
    async *entries() {
      for await (const some of snapshot.entries()) yield some.filter(([key]) => isOfLog(key))
    },
    close: () => snapshot.close(),
  }
}
