/**
 * How a bucket passes from one writer to the next. The bucket holds a chain of numbered objects, the links. A writer
 * creates a link only if its number is still free, so two writers can never both continue the chain. That needs no
 * clock. The waits below let the old writer upload its last writes first.
 *
 * 1. The newcomer downloads the chain (`reading/chain-reader.ts`). If the last link says `released`, it goes to step 5.
 * 2. It knocks: it writes a request into an object that the writer reads every `knockMs` (`ask-writer.ts`).
 * 3. The writer answers in the same object (`doorkeeper.ts`). It stays unless the newcomer has `takeOver`. A cluster
 *    always stays, and so does a writer that is still opening or owes a checkpoint. The newcomer then gets GOETHE_LOCKED.
 * 4. A writer that leaves finishes its accepted writes, and refuses later ones with GOETHE_FENCED. It uploads the rest,
 *    and appends a `released` link (`shipper.ts`). The newcomer follows these links, so it lacks nothing. Processes
 *    without `takeOver` wait a moment, so that the one that has knocked comes first (`yieldToSuccessor`).
 * 5. The newcomer appends a `claim` link. If somebody else has taken that number, it catches up and begins again.
 *
 * If the writer does not answer for `silenceMs`, the newcomer claims the bucket anyway. The claim takes the number of
 * the old writer's next link, so that writer stops with GOETHE_FENCED at its next upload or check of the chain. The new
 * log lacks what it had not uploaded; with `durability: 'bucket'`, none of that was acknowledged. A writer that wakes
 * from a long stall looks for a successor before it writes again (`tenure.ts`).
 */
import { isGoetheError } from '@goethe/core'
import { type Link, noBody, seal } from '../format/link.js'
import { names } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import type { BucketSettings } from '../options.js'
import type { ChainReader } from '../reading/chain-reader.js'
import { checkpointNumbers } from '../reading/checkpoints.js'
import { askWriter, locked, yieldToSuccessor } from './ask-writer.js'
import { ChainWriter } from './chain-writer.js'
import { probe } from './probe.js'

export interface Claimant {
  readonly token: string
  readonly logId: string | undefined
  /** True if the claimant has writes that no link will have. */
  needsCheckpoint(): boolean
  /** Resolves with true if no acknowledged write is missing behind this last link. Default: some may be. */
  isComplete?(last: Link): Promise<boolean>
  /** True if the claimant is the expected successor of the link's writer, and so waits less than others. */
  isSuccessor?(link: Link): boolean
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
  // This tests that only one of several writers can create an object: in three races for a new prefix, or else in one.
  await probe(bucket, reader.reached === undefined ? 3 : 1)
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const seen = reader.reached?.link
    if (seen !== undefined && seen.kind !== 'released') {
      const silenceMs = settings.silenceMs / (claimant.isSuccessor?.(seen) ? 2 : 1)
      const advice = claimant.adviceOn?.(seen)
      if (!(await askWriter({ ...settings, silenceMs }, reader, claimant.token, advice))) continue
    }
    const last = reader.reached?.link
    if (last?.kind === 'released' && !(await yieldToSuccessor(settings, reader))) continue
    if (last?.kind === 'claim') await noteClaim(bucket, last)
    const chain = new ChainWriter(bucket, claimant.token, reader.reached, rollLinks)
    chain.positionOf = claimant.positionOf
    chain.knownUntil = claimant.knownUntil
    chain.logId ??= claimant.logId
    // `since` tells restores that the earlier links have all writes that were acknowledged before this time.
    if (last === undefined || (await claimant.isComplete?.(last))) chain.since = bucket.now()
    try {
      // A gap says that the chain lacks writes, so readers need a checkpoint to get beyond this link.
      const link = await chain.append({ kind: 'claim', opensGap: claimant.needsCheckpoint() })
      await noteClaim(bucket, link)
      // With a checkpoint from here on, the number was free only because garbage collection had deleted its link.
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

/** Creates the marker that keeps garbage collection from deleting the claim. */
async function noteClaim(bucket: Bucket, { number }: Link): Promise<void> {
  await bucket.create(names.claim(number), noBody)
}
