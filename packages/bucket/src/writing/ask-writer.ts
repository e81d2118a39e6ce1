/** A newcomer's side of a knock. `doorkeeper.ts` has the writer's. */
import { randomUUID } from 'node:crypto'
import { GoetheError } from '@goethe/core'
import { type Knock, decodeKnock } from '../format/knock.js'
import { seal } from '../format/link.js'
import { names } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import type { BucketSettings } from '../options.js'
import type { ChainReader } from '../reading/chain-reader.js'

/**
 * Asks the writer of the last link. Resolves with true if it has released the bucket, or has shown no sign of life
 * for `silenceMs`. Resolves with false if the caller must ask again. Rejects with GOETHE_LOCKED if the writer stays.
 */
export async function askWriter(
  { bucket, takeOver, knockMs, silenceMs, handoverMs }: BucketSettings,
  reader: ChainReader,
  from: string,
): Promise<boolean> {
  const before = reader.reached!.link
  const to = before.writer
  const asked = new Set<string | undefined>()
  const knock = async (): Promise<Knock> => {
    const request: Knock = { id: randomUUID(), to, from, takeOver }
    asked.add(request.id)
    await bucket.put(names.knock, seal(request).bytes)
    return request
  }
  let isRefused = false
  // A writer of release 98bba52 answers only with a link.
  reader.onLink = ({ kind, answers }) => (isRefused ||= kind === 'staying' && asked.has(answers))
  let standing = await knock()
  const stepMs = knockMs / 8
  // Only pauses count as silence. Time in failed requests does not, because the writer may have that outage too.
  for (let waitedMs = 0, silentMs = 0; waitedMs < handoverMs; waitedMs += stepMs) {
    await bucket.pause(stepMs)
    const found = decodeKnock(bucket, await bucket.get(names.knock))
    // Only a listing shows a newer writer whose collection has deleted the next link.
    await (found?.writer !== undefined && found.writer !== to ? reader.catchUp() : reader.follow())
    const { kind, writer, number } = reader.reached!.link
    if (kind === 'released') return true
    if (isRefused || (found?.answer === 'staying' && asked.has(found.id)))
      throw locked(bucket, takeOver ? refusedTakeOver : 'stop it, or pass `takeOver`')
    if (writer !== to) return false
    if (found?.id === standing.id && found?.to === to) silentMs += stepMs
    else {
      // The request of another newcomer serves as well as this one's.
      standing = found?.to === to ? found : await knock()
      silentMs = 0
    }
    if (silentMs >= silenceMs) return number === before.number
  }
  throw locked(bucket, 'it has not shipped its last writes yet; try again')
}

const refusedTakeOver =
  'retry when it has opened and its checkpoint is complete. If it is a cluster, stop it first'

export function locked(bucket: Bucket, advice: string): GoetheError {
  return new GoetheError(
    'GOETHE_LOCKED',
    `Another log writes to the bucket ${bucket.url}: ${advice}`,
  )
}
