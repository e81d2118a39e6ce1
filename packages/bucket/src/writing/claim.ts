/** Begins the turn of a writer. Its claim takes the number of the earlier writer's next link, which stops that one. */
import { isGoetheError } from '@goethe/core'
import { type Link, noBody, seal } from '../format/link.js'
import { names } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import type { BucketSettings } from '../options.js'
import type { ChainReader } from '../reading/chain-reader.js'
import { checkpointNumbers } from '../reading/checkpoints.js'
import { askWriter, locked, yieldToHeir } from './ask-writer.js'
import { ChainWriter } from './chain-writer.js'
import { probe } from './probe.js'

export interface Claimant {
  readonly token: string
  readonly logId: string | undefined
  /** True if the claimant has writes that no link will have. */
  needsCheckpoint(): boolean
  /** Resolves with true if no acknowledged write is missing behind this last link. Default: some may be. */
  isComplete?(last: Link): Promise<boolean>
  /** True if the claimant has the better right to follow the writer of the link, and so waits less than others. */
  isHeir?(link: Link): boolean
  /** What a user can do if the writer of the link stays. Default: stop it, or take over. */
  adviceOn?(link: Link): string | undefined
  readonly knownUntil?: ChainWriter['knownUntil']
  readonly positionOf?: ChainWriter['positionOf']
}

const attemptsMax = 8

/**
 * `reader` has caught up, or the prefix is empty. Rejects with GOETHE_LOCKED if a running writer stays. It always
 * asks, because nothing that a disk has stored can tell a restart from a copy of that disk.
 */
export async function claim(
  settings: BucketSettings,
  reader: ChainReader,
  claimant: Claimant,
): Promise<ChainWriter> {
  const { bucket, rollLinks } = settings
  await probe(bucket, reader.reached === undefined ? 3 : 1)
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const seen = reader.reached?.link
    if (seen !== undefined && seen.kind !== 'released') {
      const silenceMs = settings.silenceMs / (claimant.isHeir?.(seen) ? 2 : 1)
      const advice = claimant.adviceOn?.(seen)
      if (!(await askWriter({ ...settings, silenceMs }, reader, claimant.token, advice))) continue
    }
    const last = reader.reached?.link
    if (last?.kind === 'released' && !(await yieldToHeir(settings, reader))) continue
    if (last?.kind === 'claim') await noteClaim(bucket, last)
    const chain = new ChainWriter(bucket, claimant.token, reader.reached, rollLinks)
    chain.positionOf = claimant.positionOf
    chain.knownUntil = claimant.knownUntil
    chain.logId ??= claimant.logId
    if (last === undefined || (await claimant.isComplete?.(last))) chain.since = bucket.now()
    try {
      const link = await chain.append({ kind: 'claim', opensGap: claimant.needsCheckpoint() })
      await noteClaim(bucket, link)
      // Otherwise the number was free only because a collection had deleted its link.
      if ((await checkpointNumbers(bucket, link.number)).length === 0) {
        if (link.number === 1 && link.gap === 0)
          await bucket.create(names.checkpoint(1), seal({ link, parts: [], bytes: 0 }).bytes)
        return chain
      }
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_FENCED')) throw error
    }
    await reader.catchUp()
  }
  throw locked(bucket, 'it does not release the bucket')
}

/** The note keeps the claim from collection. */
async function noteClaim(bucket: Bucket, { number }: Link): Promise<void> {
  await bucket.create(names.claim(number), noBody)
}
