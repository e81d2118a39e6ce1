import type { EventLog } from '@goethe/core'
import type { Durability } from '../src/durability'
import type { Packages } from '../src/earlier-version'

/** Opens the log. After the log has closed, a further call opens it again. */
export type Open = (durability: Durability) => Promise<EventLog>

export type Store = (packages: Packages, directory: string) => Promise<Open>

export const ownStore: Store = async (packages, directory) => {
  const { openLog } = await packages.store()
  return (durability) => openLog(directory, { durability })
}

/** Both versions get the same release of these stores, with its default settings. */
export const levelStores: Record<string, Store> = {
  async 'classic-level'(packages, directory) {
    const { ClassicLevel } = await import('classic-level')
    const core = await packages.core()
    const db = new ClassicLevel(directory)
    return (durability) => core.EventLog.open(db, { durability })
  },
  async 'memory-level'(packages) {
    const { MemoryLevel } = await import('memory-level')
    const core = await packages.core()
    const db = new MemoryLevel()
    return () => core.EventLog.open(db)
  },
}
