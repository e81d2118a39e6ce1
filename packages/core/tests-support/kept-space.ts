/** Events that stay in LevelDB's tables, and exports that keep them there through a trim and its compaction. */
import { randomBytes } from 'node:crypto'
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, vi } from 'vitest'
import type { EventLog } from '../src/index.js'
import { StoreCompaction } from '../src/level/store/store-compaction.js'

export const mebibyte = 1024 * 1024
export const smallTopics = Array.from({ length: 800 }, (_, at) => `small-${at}`)
const eventsPerTopic = 16

/** On a busy machine, a test with these events takes minutes. */
export const timeout = 600_000

/** Appends about 11 MiB in blocks that are too small for the segments, and too few in each topic for a merge. */
export async function appendSmallEvents(log: EventLog): Promise<void> {
  for (let round = 0; round < eventsPerTopic; round++)
    await Promise.all(smallTopics.map((topic) => log.append(topic, randomBytes(880))))
}

/**
 * Trims each topic to its last event, while an export of each copy waits. The exports finish when each copy has
 * compacted the trimmed range in vain. `passTime` advances a manual clock.
 */
export async function trimBesideExports(
  log: EventLog,
  copies: readonly EventLog[],
  passTime: () => void = () => undefined,
): Promise<void> {
  using compact = vi.spyOn(StoreCompaction.prototype, 'compact')
  const finishers = await Promise.all(copies.map(stallExport))
  await Promise.all(smallTopics.map((topic) => log.trim(topic, { before: eventsPerTopic })))
  const countCompacted = (): number => {
    passTime()
    const { contexts, settledResults } = compact.mock
    return new Set(contexts.filter((_, at) => settledResults[at]?.type === 'fulfilled')).size
  }
  await expect.poll(countCompacted).toBe(copies.length)
  for (const finish of finishers)
    expect(await finish()).toMatchObject({ events: smallTopics.length * eventsPerTopic })
}

/** The size of LevelDB's tables below a directory. */
export function tableBytesIn(directory: string): number {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ldb'))
    .map((name) => statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0)
    .reduce((sum, size) => sum + size, 0)
}

/** Resolves when an export waits with its snapshot. The result lets it finish. */
function stallExport(log: EventLog): Promise<() => Promise<unknown>> {
  const { promise: waiting, resolve: goOn } = Promise.withResolvers<void>()
  return new Promise((resolve, reject) => {
    const exporting = log.exportTo(() => {
      resolve(() => {
        goOn()
        return exporting
      })
      return waiting
    })
    exporting.catch(reject)
  })
}
