import { allUsed } from './large-values.js'
import type { StoreParts } from '../store-parts.js'

/** Counts the bytes in use of each segment anew, while writes go on. */
export async function recount(parts: StoreParts, signal: AbortSignal): Promise<void> {
  const { level, segments, writer } = parts
  const { snapshot, surplus } = await writer.exclusively(async () => ({
    snapshot: level.snapshot(),
    surplus: new Map(segments.all.map(({ number, live }) => [number, live])),
  }))
  try {
    for await (const used of allUsed(parts, snapshot)) {
      signal.throwIfAborted()
      for (const { segment, length } of used)
        surplus.set(segment, (surplus.get(segment) ?? 0) - length)
    }
  } finally {
    await snapshot.close()
  }
  for (const segment of segments.all) {
    const bytes = surplus.get(segment.number) ?? 0
    if (bytes !== 0) segment.noteUnused(bytes)
  }
}
