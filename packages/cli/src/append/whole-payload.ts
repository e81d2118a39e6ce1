/** Reads payloads that are stored unchanged. Stops as soon as they are too large for an event. */
import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import type { Client } from '@goethe/client'
import type { EventLogApi } from '@goethe/core'
import { eventBytesMaxDefault } from '@goethe/core/internal/basics'
import { formatSize } from '@goethe/core/internal/text'
import { unreadable } from '@goethe/input'
import { Failure, isExplained } from '../output/failure.js'

/** Reads a whole file. */
export async function wholeFile(log: EventLogApi, path: string): Promise<Uint8Array> {
  try {
    const info = await stat(path)
    if (info.isFile()) await sizeCheck(log, path)(info.size)
    return await wholeInput(log, createReadStream(path), path)
  } catch (cause) {
    throw isExplained(cause) ? cause : unreadable(path, cause as NodeJS.ErrnoException)
  }
}

/** Reads a stream to its end. The size check also stops an endless one. */
export async function wholeInput(
  log: EventLogApi,
  source: AsyncIterable<Uint8Array>,
  name: string,
): Promise<Uint8Array> {
  const check = sizeCheck(log, name)
  const chunks: Uint8Array[] = []
  let bytes = 0
  for await (const chunk of source) {
    chunks.push(chunk)
    bytes += chunk.length
    await check(bytes)
  }
  return Buffer.concat(chunks)
}

/**
 * Returns a check that throws if a payload is larger than the largest event of the log. Asks the
 * log for its limit only when a payload exceeds the default limit.
 */
function sizeCheck(log: EventLogApi, name: string): (bytes: number) => Promise<void> {
  let bytesMax = eventBytesMaxDefault
  let isKnown = false
  return async (bytes) => {
    if (bytes > bytesMax && !isKnown) {
      bytesMax = await eventBytesMaxOf(log)
      isKnown = true
    }
    if (bytes <= bytesMax) return
    throw new Failure(
      `${name} has ${formatSize(bytes)} or more, but an event can have at most ${formatSize(bytesMax)}`,
      {
        advice:
          'Append its lines as events with --lines, or store the file elsewhere and append its location',
      },
    )
  }
}

/** Asks a server or a shared directory for its limit. Any other log is opened with the default. */
export async function eventBytesMaxOf(log: EventLogApi): Promise<number> {
  const status = await (log as Partial<Pick<Client, 'status'>>).status?.()
  return (status ?? (log as { eventBytesMax?: number })).eventBytesMax ?? eventBytesMaxDefault
}
